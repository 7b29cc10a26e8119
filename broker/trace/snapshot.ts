import { subjectMatches } from '#domain/subject/subject.ts';
import { mapSubject } from '#domain/subject/transform/mapping.ts';
import { BlockIndex, countBefore } from '#domain/tie/block-index.ts';
import type { StreamFacts, TraceFacts } from '#domain/trace/facts.ts';
import type { CallLog } from '../call/call-log.ts';
import type { Operation } from '../call/operations.ts';
import { visitInTurns } from '../call/query/in-turns.ts';
import { ownSubjectOf } from '../call/read/subjects.ts';
import type { CallRecord, Consumer } from '../call/record.ts';
import { keysOf, messageOf, type Message } from './message.ts';

/** The operations that send a message which others can get. */
const PUBLISHES = new Set<Operation>([
  'publish',
  'request',
  'reply',
  'put key',
  'create key',
  'update key',
  'delete key',
  'purge key',
  'put object',
  'delete object',
]);
const READS = new Set<Operation>(['get key', 'get object', 'object info', 'get message']);

/** Calls in the order of time, to be found by the keys of their messages. */
export class Calls {
  readonly all: CallRecord[] = [];
  readonly #index = new BlockIndex(this.all, keysOf);

  /** The calls with a key after a time, among the next `reach` calls. */
  after(key: number, at: number, reach = Infinity): Iterable<CallRecord> {
    const first = countBefore(this.all, at);
    return this.#index.after(key, first, first + reach);
  }

  /** The calls with a key before a time, newest first. */
  before(key: number, at: number, reach = Infinity): Iterable<CallRecord> {
    const next = countBefore(this.all, at);
    return this.#index.before(key, next - reach, next);
  }
}

/**
 * The calls of the log at one moment, sorted by their part in a trace. Making it looks at each call once, and at no
 * frame. A frame is read when a trace reaches it.
 */
export class Snapshot {
  readonly log: CallLog;
  readonly now: number;
  readonly facts: TraceFacts;
  /** What programs have published, asked, written and read. */
  readonly sends = new Calls();
  /** The messages that programs got over core NATS. */
  readonly receives = new Calls();
  readonly deliveries = new Calls();
  /** Both of these together. */
  readonly inputs: CallRecord[] = [];
  /** The rows that stand for messages which came too fast. */
  readonly skipped: CallRecord[] = [];
  /** The latest pull or delivery of each consumer. */
  readonly lastReads = new Map<Consumer, CallRecord>();
  /** The acked publishes and the deliveries of each stream. */
  readonly #byStream = new Map<string, CallRecord[]>();
  readonly #bySequence = new Map<string, Map<number, CallRecord[]>>();
  readonly #messages = new Map<CallRecord, Message | null>();

  private constructor(log: CallLog, facts: TraceFacts) {
    this.log = log;
    this.facts = facts;
    this.now = log.clock.now();
  }

  static async of(log: CallLog, facts: TraceFacts): Promise<Snapshot> {
    const snapshot = new Snapshot(log, facts);
    const { calls, followed } = log;
    const all = followed.calls.length === 0 ? calls : [...calls, ...followed.calls].sort((a, b) => a.id - b.id);
    await visitInTurns(all, (call) => snapshot.#take(call));
    return snapshot;
  }

  get streamNames(): Iterable<string> {
    return this.#byStream.keys();
  }

  messageOf(call: CallRecord): Message | null {
    if (!this.#messages.has(call)) this.#messages.set(call, messageOf(call));
    return this.#messages.get(call) ?? null;
  }

  /** The acked publishes and the deliveries of a stream, by sequence. */
  bySequence(stream: string): ReadonlyMap<number, CallRecord[]> {
    const known = this.#bySequence.get(stream);
    if (known !== undefined) return known;
    const found = new Map<number, CallRecord[]>();
    for (const call of this.#byStream.get(stream) ?? []) {
      const others = found.get(call.sequence ?? 0);
      if (others === undefined) found.set(call.sequence ?? 0, [call]);
      else others.push(call);
    }
    this.#bySequence.set(stream, found);
    return found;
  }

  streamNamed(name: string, account: string | null): StreamFacts | undefined {
    return this.facts.streams.find((stream) => stream.name === name && isOneAccount(stream.account, account));
  }

  /** Whether a delivery waits for an ack. If its consumer's configuration has not passed a link, the servers tell. */
  needsAck({ operation, consumer, client, endedAt }: CallRecord): boolean {
    if (operation !== 'handle' || consumer?.config !== null || endedAt !== null) return operation === 'handle';
    const stream = this.streamNamed(consumer.stream, client.account);
    return stream === undefined || stream.consumers.some(({ name, needsAck }) => name === consumer.name && needsAck);
  }

  /** The subjects under which a publish can arrive. A mapping can have several destinations. */
  subjectsOf(send: CallRecord): string[] {
    const subject = ownSubjectOf(send.subject) ?? send.subject;
    return [subject, ...mapSubject(this.facts.mappings, subject).flatMap((mapped) => mapped.subject ?? [])];
  }

  /** The stream that takes the subject of a publish. */
  takerOf(send: CallRecord): StreamFacts | undefined {
    const subjects = this.subjectsOf(send);
    return this.facts.streams.find(
      (stream) =>
        stream.createdAt <= send.at &&
        isOneAccount(stream.account, send.client.account) &&
        stream.subjects.some((pattern) => subjects.some((subject) => subjectMatches(subject, pattern))),
    );
  }

  #take(call: CallRecord): void {
    const { operation, consumer, outcome } = call;
    if (operation === 'pull' && consumer !== null) this.lastReads.set(consumer, call);
    else if (operation === 'skipped') this.skipped.push(call);
    else if (call.isFolded) return;
    else if (isSend(call)) {
      this.sends.all.push(call);
      if (outcome === 'stored' || outcome === 'duplicate') this.#addToStream(call);
    } else if (consumer !== null && call.isDelivery) {
      this.deliveries.all.push(call);
      this.inputs.push(call);
      this.lastReads.set(consumer, call);
      this.#addToStream(call);
    } else if (operation === 'receive') {
      this.receives.all.push(call);
      this.inputs.push(call);
    }
  }

  #addToStream(call: CallRecord): void {
    const calls = this.#byStream.get(call.stream ?? '');
    if (calls === undefined) this.#byStream.set(call.stream ?? '', [call]);
    else calls.push(call);
  }
}

export function isSend(call: CallRecord): boolean {
  return isPublish(call) || READS.has(call.operation);
}

export function isPublish({ operation }: CallRecord): boolean {
  return PUBLISHES.has(operation);
}

export function isInput(call: CallRecord): boolean {
  return !isSend(call) && (call.isDelivery || call.operation === 'receive');
}

/** Servers before 2.12 do not tell a client its account, so an unknown account fits any. */
export function isOneAccount(a: string | null, b: string | null): boolean {
  return a === null || b === null || a === b;
}
