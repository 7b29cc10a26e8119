import { subjectMatches } from '#basics/subject/subject.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import { missingUntil } from '../call/call-log.ts';
import type { ConsumerFacts, StreamFacts } from './model/facts.ts';
import { rowOf, type Row } from './rows.ts';
import type { Snapshot } from './snapshot.ts';
import { CLOCKS_DIFFER_MS, type Stored } from './stored.ts';

/* The rows around the deliveries of a stored message: its waits, and what its consumers did not do. */

/** A program that pulls now and then counts as a reader for this long. */
const READS_WITHIN_MS = 5_000;
const SEQUENCE = { by: 'sequence', where: null, certainty: 'known' } as const;

export class ConsumerRows {
  readonly #stored: Stored;
  readonly #snapshot: Snapshot;
  /** `undefined` if the stream is gone, or is a later one with the same name. */
  readonly #stream: StreamFacts | undefined;
  readonly #common: Partial<Row>;

  constructor(stored: Stored, snapshot: Snapshot) {
    const { stream, sequence, account, message } = stored;
    const facts = snapshot.streamNamed(stream, account);
    this.#stored = stored;
    this.#snapshot = snapshot;
    this.#stream = facts && !isOfEarlierStream(stored, facts) ? facts : undefined;
    this.#common = { stream, sequence, subject: message?.subject ?? '', tie: SEQUENCE };
  }

  /** The wait before a delivery, from the time of storing or from the end of the delivery before it. */
  before(delivery: Row, previous: Row | undefined, from: number): Row[] {
    const { consumer, at, delivery: count } = delivery;
    const wait = { ...this.#common, kind: 'wait' as const, outcome: 'waited' as const, consumer, endedAt: at };
    if (previous !== undefined) {
      const since = previous.endedAt ?? at;
      if ((count ?? 1) <= (previous.delivery ?? 1))
        return [
          this.#absence('unseen', 'delivered anew by', consumer, { at, result: 'it was reset, or created again' }),
        ];
      return since < at ? [rowOf({ ...wait, at: since, name: waitAfter(previous), delivery: count })] : [];
    }
    if ((count ?? 1) > 1) {
      const result = `the log does not have the first ${formatCountOf((count ?? 1) - 1, 'delivery', 'deliveries')}`;
      return [this.#absence('unseen', 'earlier deliveries of', consumer, { result, level: 'unknown' })];
    }
    const createdAt = this.#consumerNamed(consumer)?.createdAt ?? 0;
    const result = `for ${consumer}${createdAt > from + CLOCKS_DIFFER_MS && createdAt <= at ? ', which was created later' : ''}`;
    return [rowOf({ ...wait, at: Math.min(from, at), name: 'waits in', target: this.#stored.stream, result })];
  }

  /** What follows the last delivery of a consumer, if the program has given it back or left it. */
  after(last: Row): Row[] {
    const { outcome, endedAt, consumer, delivery } = last;
    const facts = this.#consumerNamed(consumer);
    if (outcome !== 'naked' && outcome !== 'unanswered' && outcome !== 'redelivered') return [];
    if (facts !== undefined && facts.maxDeliver > 0 && (delivery ?? 0) >= facts.maxDeliver) {
      const result = `max_deliver is ${facts.maxDeliver}`;
      // The server gives up after `ack_wait`, however long the program keeps the message.
      const { at, rare, ackWaitMs = 0 } = this.#stored.deliveries.find(({ id }) => id === last.call) ?? {};
      const givenUpAt = outcome === 'naked' || ackWaitMs === 0 ? Infinity : (rare?.progressAt ?? at ?? 0) + ackWaitMs;
      last.endedAt = Math.min(endedAt ?? this.#snapshot.now, givenUpAt);
      return [this.#absence('given-up', 'given up by', consumer, { result, level: 'error', at: last.endedAt })];
    }
    if (endedAt === null) return [];
    if (facts === undefined || facts.ackFloor >= this.#stored.sequence)
      return [
        this.#absence('unseen', 'no further delivery of', consumer, {
          level: 'unknown',
          result: facts ? 'the consumer is done with it' : 'the consumer is gone',
        }),
      ];
    return [this.#pending(facts, { at: endedAt, name: waitAfter(last), delivery: (delivery ?? 0) + 1 })];
  }

  /** The consumers that have not delivered the message, each with the reason. */
  others(from: number): Row[] {
    const { stream, sequence, message, deliveries } = this.#stored;
    if (this.#stream === undefined) return [];
    const { consumers } = this.#stream;
    const rest = consumers.filter(({ name }) => !deliveries.some(({ consumer }) => consumer?.name === name));
    if (consumers.length + deliveries.length === 0 && !/^(?:KV|OBJ)_/.test(stream))
      return [
        rowOf({
          ...this.#common,
          kind: 'absence',
          outcome: 'no-consumer',
          name: 'no consumer in',
          target: stream,
          at: from,
          tie: null,
        }),
      ];
    // Without a delivery, the log has only the subject before the stream's transform.
    const subjects = this.#subjects(message?.subject);
    const takes = ({ filters }: ConsumerFacts) =>
      filters.length === 0 ||
      subjects === null ||
      filters.some((filter) => subjects.some((subject) => subjectMatches(subject, filter)));
    const filtered = rest.filter((consumer) => !takes(consumer)).map(({ name }) => name);
    const rows = rest.filter(takes).map((consumer): Row => {
      const { name, delivered, createdAt, filters } = consumer;
      if (subjects === null && filters.length > 0)
        return this.#absence('unseen', 'no delivery of', name, {
          level: 'unknown',
          result: 'its filter may not take it',
        });
      if (delivered < sequence) return this.#pending(consumer, { at: from, name: 'waits in', target: stream });
      const { log } = this.#snapshot;
      if (from < log.since || [...log.programs].some((memory) => missingUntil(memory) >= from))
        return this.#absence('unseen', 'no delivery of', name, { level: 'unknown', result: 'the log has a hole here' });
      if (createdAt < from && this.#isPresent === false && !this.#stream?.isEmptiedByAcks) return this.#removed(name);
      const reason =
        createdAt > from ? 'it began after it' : this.#isPresent ? 'it skipped it' : 'it was removed first';
      return this.#absence('unseen', 'no delivery of', name, {
        level: 'unknown',
        result: `${reason}, or delivered it past the links`,
      });
    });
    if (filtered.length === 0) return rows;
    return [
      ...rows,
      { ...this.#absence('filtered', 'filtered out by', null, { at: from }), target: formatFew(filtered, 3) },
    ];
  }

  /** The subjects that the stream may have the message under; `null` if they are not known. */
  #subjects(subject: string | undefined): string[] | null {
    const { publish, deliveries } = this.#stored;
    if (subject === undefined) return null;
    if (publish === null || deliveries.length > 0 || this.#stored.message !== this.#snapshot.messageOf(publish))
      return [subject];
    if (this.#stream?.hasTransform) return null;
    const [own = subject, ...mapped] = this.#snapshot.subjectsOf(publish);
    return mapped.length > 0 ? mapped : [own];
  }

  #pending(consumer: ConsumerFacts, wait: Pick<Row, 'at' | 'name'> & Partial<Row>): Row {
    const { name, isPaused, isFull } = consumer;
    if (this.#isPresent === false) return this.#removed(name);
    if (this.#isPresent === null)
      return this.#absence('unseen', 'no delivery yet of', name, {
        level: 'unknown',
        result: 'it waits, or has been removed',
      });
    const open = { ...this.#common, ...wait, kind: 'wait' as const, consumer: name, endedAt: null };
    if (isPaused) return rowOf({ ...open, outcome: 'paused', level: 'warning', result: `${name} is paused` });
    const unread = this.#whyUnread(consumer);
    if (unread !== null) return rowOf({ ...open, outcome: 'unread', level: 'warning', result: unread });
    const result = wait.delivery ? '' : isFull ? `${name} is at max_ack_pending` : `for ${name}`;
    return rowOf({ ...open, outcome: 'queued', level: 'open', result });
  }

  /** Whether the stream still has the message; `null` if that has not been asked. */
  get #isPresent(): boolean | null {
    const { stream, sequence } = this.#stored;
    const { firstSequence = 0, lastSequence = 0, hasGaps = false } = this.#stream ?? {};
    if (sequence < firstSequence) return false;
    return !hasGaps || sequence > lastSequence || (this.#snapshot.facts.presence?.[`${stream} ${sequence}`] ?? null);
  }

  #removed(consumer: string): Row {
    return this.#absence('removed', 'removed before a delivery of', consumer, {
      level: 'error',
      result: 'by a limit, a purge or a delete',
    });
  }

  /** `null` if a program reads the consumer. */
  #whyUnread({ name, hasReader }: ConsumerFacts): string | null {
    const { now, log } = this.#snapshot;
    const last = this.#snapshot.lastReadOf(this.#stored.stream, name);
    const isConnected = last !== undefined && (log.programOf(last.client)?.clients.size ?? 0) > 0;
    const isAtWork = last?.isDelivery === true && last.outcome === 'waiting';
    if (hasReader || (isConnected && (isAtWork || now - (last.endedAt ?? last.at) < READS_WITHIN_MS))) return null;
    // A pull is lost with the leader that had it, and a client notices that only when heartbeats are missing.
    return isConnected ? `${name} has no pull of ${last.client.label}` : `nobody reads ${name}`;
  }

  #consumerNamed(name: string | null): ConsumerFacts | undefined {
    return this.#stream?.consumers.find((consumer) => consumer.name === name);
  }

  #absence(outcome: Row['outcome'], name: string, consumer: string | null, more: Partial<Row>): Row {
    const facts = { at: this.#stored.at, ...this.#common, tie: null, ...more };
    return rowOf({ ...facts, kind: 'absence', outcome, name, target: consumer ?? '', consumer });
  }
}

/** Whether a stream with the same name has been created since. A mirror keeps the time of each message. */
export function isOfEarlierStream({ at }: Stored, { createdAt, origins }: StreamFacts): boolean {
  return createdAt > at + CLOCKS_DIFFER_MS && !origins.some(({ isMirrored }) => isMirrored);
}

function waitAfter({ outcome, result }: Row): string {
  if (outcome !== 'naked') return 'waits out ack_wait';
  return /^nak \d/.test(result) ? "waits out the nak's delay" : 'waits for redelivery';
}
