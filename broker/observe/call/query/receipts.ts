import { crc32 } from 'node:zlib';
import { subjectMatches } from '#basics/subject/subject.ts';
import { framesOf, replyOf } from '../call-buffer.ts';
import { missingUntil, type CallLog } from '../call-log.ts';
import type { StreamSubjects } from '../model/call-log.ts';
import { RECEIVED_WITHIN_MS } from '../model/call.ts';
import type { CallRecord, Client } from '../record.ts';
import { visitInTurns } from './in-turns.ts';

/** A link can delay a message for this long, so a publish can still turn out to be received. */
const LONGEST_DELAY_MS = 60_000;

const FORGET_EVERY_MS = 5_000;

/** The publishes with one payload on one subject. */
interface Equals {
  /** Those that no program has received, oldest first. */
  open: CallRecord[];
  /** The one that was received last, and by whom. */
  last: CallRecord | null;
  receivers: Set<Client> | null;
}

/**
 * Finds out whether a program received a publish that asks for no answer. The wire does not say so: a lone PUB looks the
 * same whether or not anybody listens. So publishes are matched with received messages by payload and subject. That is
 * done when the log is read, not on the messages' way.
 */
export class Receipts {
  readonly #log: CallLog;
  /** By payload and subject. */
  readonly #published = new Map<string, Equals>();
  /** The latest publish of each payload. */
  readonly #latest = new Map<number, CallRecord>();
  readonly #subscriptions = new WeakMap<Client, CallRecord[]>();
  /** The subjects that may be mapped to another, and when a message last looked so. */
  readonly #mapped = new Map<string, number>();
  #undecided: CallRecord[] = [];
  #lastId = 0;
  #forgottenAt = 0;

  constructor(log: CallLog) {
    this.#log = log;
  }

  /** Reads the calls that are new, and gives each publish that is old enough its outcome. */
  async update(streams: readonly StreamSubjects[]): Promise<void> {
    const now = this.#log.clock.now();
    const { calls } = this.#log;
    const from = this.#log.placeAfter(this.#lastId);
    this.#lastId = this.#log.lastId;
    await visitInTurns(calls, (call) => this.#take(call, streams), from);

    const [due, later] = [[] as CallRecord[], [] as CallRecord[]];
    for (const call of this.#undecided) (now - call.at > RECEIVED_WITHIN_MS ? due : later).push(call);
    this.#undecided = later;
    await visitInTurns(due, (call) => this.#decide(call, streams));
    if (now - this.#forgottenAt > FORGET_EVERY_MS) this.#forget((this.#forgottenAt = now));
  }

  #take(call: CallRecord, streams: readonly StreamSubjects[]): void {
    const { operation, outcome, client } = call;
    if (operation === 'subscribe' && !call.isFolded) {
      this.#subscriptions.set(client, [...(this.#subscriptions.get(client)?.slice(-100) ?? []), call]);
    } else if (operation === 'receive') {
      if (this.#published.size > 0 && !call.isDelivery) this.#received(call);
    } else if (operation === 'request' && outcome !== 'answered' && outcome !== 'service-error') {
      // Only its ack tells the publish of a stream from a request.
      if (!takerOf(call, streams)?.name || outcome === 'waiting') return;
      call.operation = 'publish';
      this.#log.touch(call);
    } else if (operation === 'publish' && outcome === 'sent') {
      call.stream = takerOf(call, streams)?.name ?? null;
      this.#log.touch(call);
      this.#sent(call);
    }
  }

  #sent(call: CallRecord): void {
    const payload = payloadKeyOf(call);
    const key = `${payload} ${call.subject}`;
    const equals = this.#published.get(key) ?? { open: [], last: null, receivers: null };
    equals.open.push(call);
    this.#published.set(key, equals);
    this.#latest.set(payload, call);
    this.#undecided.push(call);
  }

  #received(call: CallRecord): void {
    const payload = payloadKeyOf(call);
    const equals = this.#published.get(`${payload} ${call.subject}`);
    if (equals === undefined) return this.#doubt(call, this.#latest.get(payload));
    const newest = equals.open.at(-1);
    // Of equal messages, one that was sent before the receiver subscribed is not the one that it got.
    if (newest !== undefined && (newest.id > (equals.last?.id ?? 0) || newest.at > this.#subscribedAt(call))) {
      equals.last = equals.open.pop() ?? null;
      equals.receivers = new Set();
    }
    const { last, receivers } = equals;
    if (last === null || receivers === null || last.outcome === 'denied') return;
    Object.assign(last, {
      outcome: 'received',
      count: receivers.add(call.client).size,
      peer: last.peer ?? call.client,
    });
    this.#log.touch(last);
  }

  /** A core message that no program has published on its subject can be one whose subject was mapped. */
  #doubt(call: CallRecord, publish: CallRecord | undefined): void {
    if (publish === undefined || call.at - publish.at > RECEIVED_WITHIN_MS) return;
    if (!framesOf(call).slice(0, 1).some(replyOf)) this.#mapped.set(publish.subject, call.at);
  }

  #subscribedAt({ client, subject }: CallRecord): number {
    return this.#subscriptions.get(client)?.findLast((call) => subjectMatches(subject, call.subject))?.at ?? 0;
  }

  /** Says "not received" only if the log has all that the programs with a fitting subscription received. */
  #decide(call: CallRecord, streams: readonly StreamSubjects[]): void {
    if (call.outcome !== 'sent') return;
    // A new stream can have been missing from the list when the call was read.
    const taker = takerOf(call, streams);
    call.stream = taker?.name ?? null;
    this.#log.touch(call);
    const mayBeHidden = this.#log.unreadable.some(({ from, to }) => from <= call.at && call.at <= to);
    if (taker !== undefined || (this.#mapped.get(call.subject) ?? 0) > call.at || mayBeHidden) return;
    const matches = (pattern: string) => subjectMatches(call.subject, pattern);
    for (const memory of this.#log.programs) {
      if (missingUntil(memory) >= call.at && [...memory.subscribed.keys()].some(matches)) return;
    }
    call.outcome = 'not-received';
  }

  #forget(now: number): void {
    const isKept = ({ page, at }: CallRecord) => page !== null && now - at < LONGEST_DELAY_MS;
    for (const [key, equals] of this.#published) {
      if (equals.open[0] !== undefined && !isKept(equals.open[0])) equals.open = equals.open.filter(isKept);
      if (equals.open.length === 0 && now - (equals.last?.at ?? 0) > RECEIVED_WITHIN_MS) this.#published.delete(key);
    }
    for (const [payload, { at }] of this.#latest) if (now - at > RECEIVED_WITHIN_MS) this.#latest.delete(payload);
    for (const [subject, at] of this.#mapped) if (now - at > FORGET_EVERY_MS) this.#mapped.delete(subject);
  }
}

/** The stream or the mapping that took the subject of a call at its time. */
function takerOf({ subject, at, client }: CallRecord, streams: readonly StreamSubjects[]): StreamSubjects | undefined {
  return streams.find(
    ({ account, subjects, createdAt }) =>
      createdAt <= at &&
      (account ?? client.account) === (client.account ?? account) &&
      subjects.some((pattern) => subjectMatches(subject, pattern)),
  );
}

/** A number that is equal for calls with equal payloads. */
export function payloadKeyOf(call: CallRecord): number {
  const [first] = framesOf(call);
  return first?.payload ? crc32(first.payload, first.tail) + (first.size % 2 ** 20) * 2 ** 32 : 0;
}
