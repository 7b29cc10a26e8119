import { subjectMatches } from '#basics/subject/subject.ts';
import { mapSubject, type MappedTo } from '#basics/subject/transform/mapping.ts';
import type { CallLog } from '../call/call-log.ts';
import type { Operation } from '../call/operations.ts';
import { visitInTurns } from '../call/query/in-turns.ts';
import { ownSubjectOf } from '../call/read/subjects.ts';
import type { CallRecord, Client } from '../call/record.ts';
import { BlockIndex, countBefore } from '../correlation/model/block-index.ts';
import { keysOf, messageOf, type Message } from './message.ts';
import type { StreamFacts, TraceFacts } from './model/facts.ts';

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

/** A search with a reach ends so many calls after the last that it has found. */
const NEAR = 4_096;
/** The calls of a stream get an index after so many searches. Making it takes as long as these. */
const SEARCHES = 32;

/** Calls in the order of time, to be found by the keys of their messages. */
export class Calls {
  readonly all: CallRecord[] = [];
  readonly #index = new BlockIndex(this.all, keysOf);

  /** The calls with a key after a time, among the next `reach` calls. */
  after(key: number, at: number, reach = Infinity): Iterable<CallRecord> {
    const first = countBefore(this.all, at);
    return this.#index.after(key, first, first + reach, reach === Infinity ? reach : NEAR);
  }

  /** The calls with a key before a time, newest first. */
  before(key: number, at: number, reach: number): Iterable<CallRecord> {
    const next = countBefore(this.all, at);
    return this.#index.before(key, next - reach, next, NEAR);
  }
}

/** The calls of one connection that can be cause and effect. */
export interface Activity {
  inputs: CallRecord[];
  sends: CallRecord[];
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
  readonly activities = new Map<Client, Activity>();
  /** The rows that stand for messages which came too fast. */
  readonly skipped: CallRecord[] = [];
  /** The acked publishes and the deliveries of each stream. */
  readonly #byStream = new Map<string, CallRecord[]>();
  readonly #bySequence = new Map<string, Map<number, CallRecord[]>>();
  readonly #lastReads = new Map<string, CallRecord | undefined>();
  /** The subscriptions with a queue group. */
  readonly #queued: CallRecord[] = [];
  #searches = 0;
  #subscribed: string[] | undefined;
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

  /** The acked publishes and the deliveries with a sequence of a stream. */
  withSequence(stream: string | null, sequence: number | null): CallRecord[] {
    if (stream === null || sequence === null) return [];
    if (++this.#searches > SEARCHES) return this.bySequence(stream).get(sequence) ?? [];
    return this.#byStream.get(stream)?.filter((call) => call.sequence === sequence) ?? [];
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

  /** Where the mappings of an account send a subject. */
  mapped(subject: string, account: string | null): MappedTo[] {
    const { mappings } = this.facts;
    return mapSubject(account === null ? Object.values(mappings).flat() : (mappings[account] ?? []), subject);
  }

  /** The subjects under which a publish can arrive. A mapping can have several destinations. */
  subjectsOf(send: CallRecord): string[] {
    const subject = ownSubjectOf(send.subject) ?? send.subject;
    return [subject, ...this.mapped(subject, send.client.account).flatMap((mapped) => mapped.subject ?? [])];
  }

  isInQueueGroup({ client, subject }: CallRecord): boolean {
    return this.#queued.some((subscribe) => subscribe.client === client && subjectMatches(subject, subscribe.subject));
  }

  /** The latest pull or delivery of a consumer. */
  lastReadOf(stream: string, name: string): CallRecord | undefined {
    const key = `${stream} ${name}`;
    const isRead = ({ consumer, operation, isDelivery }: CallRecord) =>
      consumer?.name === name && consumer.stream === stream && (isDelivery || operation === 'pull');
    if (!this.#lastReads.has(key)) this.#lastReads.set(key, this.log.calls.findLast(isRead));
    return this.#lastReads.get(key);
  }

  /** Whether a program may have got a publish over core NATS. Mostly none listens to the subjects of a stream. */
  mayBeHeard(send: CallRecord): boolean {
    if (send.outcome !== 'stored' || send.client.isOwn || this.log.followed.mark !== null) return true;
    const subjects = this.subjectsOf(send);
    this.#subscribed ??= [...new Set([...this.log.programs].flatMap(({ subscribed }) => [...subscribed.keys()]))];
    return this.#subscribed.some((pattern) => subjects.some((subject) => subjectMatches(subject, pattern)));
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
    const { operation, outcome } = call;
    if (call.isFolded) return;
    if (call.isDelivery) {
      this.deliveries.all.push(call);
      if (!call.rare?.isWithheld) this.#activityOf(call.client).inputs.push(call);
      this.#addToStream(call);
    } else if (operation === 'receive') {
      this.receives.all.push(call);
      this.#activityOf(call.client).inputs.push(call);
    } else if (operation === 'publish' || isSend(call)) {
      this.sends.all.push(call);
      this.#activityOf(call.client).sends.push(call);
      if (outcome === 'stored' || outcome === 'duplicate') this.#addToStream(call);
    } else if (operation === 'subscribe' && call.rare?.name !== undefined) this.#queued.push(call);
    else if (operation === 'skipped') this.skipped.push(call);
  }

  #activityOf(client: Client): Activity {
    let activity = this.activities.get(client);
    if (activity === undefined) this.activities.set(client, (activity = { inputs: [], sends: [] }));
    return activity;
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
