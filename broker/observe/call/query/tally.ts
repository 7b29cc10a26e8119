import { TIMELY_MS } from '../../program/model/ledger.ts';
import { framesOf } from '../call-buffer.ts';
import type { CallMistakeKind } from '../model/call-log.ts';
import { kindOf } from '../operations.ts';
import { headerIn } from '../read/wire.ts';
import type { CallRecord } from '../record.ts';
import { describeCall, targetOf } from './describe-call.ts';
import type { Found } from './mistake-words.ts';

/** Something is done "for each message" if it is done this often, and for at least half of the messages. */
const MIN_REPEATS = 5;
/** A connection with no more messages than this was made for one piece of work. */
const FEW_MESSAGES = 2;
/** Connections that last longer, or are further apart on average, are more likely instances or commands of a person. */
const CONNECTS_WITHIN_MS = 2_000;

/** A call this close to a message is made for that message. */
const NEAR_MS = 250;
/** A program that was without a connection for longer has been started again. */
const RESTART_MS = 1_000;

const FAILURES = ['no-responders', 'not-received', 'api-refused'] as const;
/** A token of this length is an id, even without a digit. */
const ID_LENGTH = 16;

/** What a program has done since it was last started. */
interface Run {
  received: number;
  sent: number;
  /** When it was last at work on a message. */
  busyUntil: number;
  /** A call that counts if a message follows at once. */
  pending: { at: number; add(): void } | null;
  connections: Set<number>;
  /** When it closed its last connection; `Infinity` while it has one. */
  endedAt: number;
}

/** The calls that may show one mistake. */
type Group = Pick<Found, 'kind' | 'program' | 'target'> & { calls: CallRecord[] };

/** Sorts the calls into groups, in one pass from the oldest to the newest. */
export class Tally {
  readonly #groups = new Map<string, Group>();
  /** For each program, the targets with a failure that a later success would end. */
  readonly #failing = new Map<string, Set<string>>();
  readonly #runs = new Map<string, Run>();
  /** The number of messages of each connection. */
  readonly #ofConnection = new Map<number, number>();
  /** The message ids of publishes whose ack the program did not get in time. Sending these again is right. */
  readonly #unacked = new Set<string>();

  take(call: CallRecord): void {
    const { operation, outcome, client, rare } = call;
    const kind = kindOf(operation);
    const isSent = operation === 'publish' || operation === 'request';
    if (isSent || operation === 'handle' || operation === 'receive') this.#count(call, isSent);
    if (rare?.trip !== undefined || (operation === 'publish' && isUnacked(call))) this.#unacked.add(idOf(call));
    if (call.isFolded || rare?.trip !== undefined) return;

    if (isSent) this.#sent(call);
    else if (kind === 'api' || operation === 'pull' || operation === 'watch keys') this.#asked(call);
    else if (kind === 'connection') this.#connection(call);
    else if (operation === 'handle') {
      if (rare?.outlastedMs !== undefined) this.#add('outlasts-ack-wait', client.label, consumerOf(call), call);
      if (outcome === 'naked' && !rare?.delayMs) this.#add('nak-without-delay', client.label, consumerOf(call), call);
    }
  }

  found(): (Group & { messages: number })[] {
    return [...this.#groups.values()].flatMap((group) => {
      const { kind, program, calls } = group;
      const { received = 0, sent = 0 } = this.#runs.get(program) ?? {};
      const messages = received || sent;
      if (!kind.endsWith('-per-message')) return [{ ...group, messages }];
      const lastsMs = (calls.at(-1)?.at ?? 0) - (calls[0]?.at ?? 0);
      const isRepeated =
        kind === 'connection-per-message'
          ? lastsMs < CONNECTS_WITHIN_MS * calls.length
          : messages >= MIN_REPEATS && calls.length >= messages / 2 && (kind === 'info-per-message' || isChurn(calls));
      return calls.length >= MIN_REPEATS && isRepeated ? [{ ...group, messages }] : [];
    });
  }

  #sent(call: CallRecord): void {
    const { outcome, subject, client } = call;
    if (outcome === 'no-responders' || outcome === 'not-received') {
      // A question to all services has no responder if none runs, and that is its answer.
      if (!subject.startsWith('$SRV.')) this.#fail(outcome, patternOf(subject), call);
    } else if (outcome === 'duplicate') {
      if (!this.#unacked.has(idOf(call))) this.#add('duplicates', client.label, call.stream ?? '', call);
    } else if (this.#failing.has(client.label) && (call.endedAt !== null || outcome === 'received')) {
      this.#succeed(patternOf(subject), call);
    }
  }

  #asked(call: CallRecord): void {
    const { operation, outcome, client, consumer } = call;
    const target = () => `${describeCall(call).operation} ${targetOf(call)[0]}`.trim();
    if (outcome === 'refused' || outcome === 'denied') this.#fail('api-refused', target(), call);
    else if (this.#failing.has(client.label) && (outcome === 'answered' || call.count > 0))
      this.#succeed(target(), call);
    if (outcome !== 'answered' || consumer?.config?.isOrdered !== false) return;
    if (operation === 'consumer info') this.#addForMessage('info-per-message', consumerOf(call), call);
    if (operation === 'create consumer') this.#addForMessage('consumer-per-message', consumer.stream, call);
  }

  /** Counts a call that comes during a message, or right before or after one. That of a timer seldom does. */
  #addForMessage(kind: CallMistakeKind, target: string, call: CallRecord): void {
    const run = this.#runOf(call);
    const add = () => this.#add(kind, call.client.label, target, call);
    if (call.at < run.busyUntil + NEAR_MS) add();
    else run.pending = { at: call.at, add };
  }

  /** A program that connects after it has ended may have been corrected, so the mistakes of its last run are dropped. */
  #connection(call: CallRecord): void {
    const { operation, outcome, at, client } = call;
    const run = this.#runOf(call);
    if (operation === 'disconnect') {
      run.connections.delete(client.number);
      run.endedAt = outcome === 'closed' && run.connections.size === 0 ? at : Infinity;
      if (outcome === 'closed' && this.#wasForOneMessage(call))
        this.#add('connection-per-message', client.program, '', call);
    }
    if (operation !== 'connect' || outcome === 'refused') return;
    if (at - run.endedAt > RESTART_MS) {
      this.#runs.delete(client.label);
      for (const [key, { kind, program }] of this.#groups)
        if (program === client.label && kind !== 'connection-per-message') this.#groups.delete(key);
    }
    Object.assign(this.#runOf(call), { endedAt: Infinity }).connections.add(client.number);
  }

  #runOf({ client }: CallRecord): Run {
    const known = this.#runs.get(client.label);
    if (known !== undefined) return known;
    const run = {
      received: 0,
      sent: 0,
      busyUntil: 0,
      pending: null,
      connections: new Set<number>(),
      endedAt: Infinity,
    };
    this.#runs.set(client.label, run);
    return run;
  }

  #wasForOneMessage({ client, at }: CallRecord): boolean {
    return (
      at - client.connectedAt < CONNECTS_WITHIN_MS &&
      (this.#ofConnection.get(client.number) ?? Infinity) <= FEW_MESSAGES
    );
  }

  #count(call: CallRecord, isSent: boolean): void {
    const { client, at, endedAt, outcome } = call;
    const run = this.#runOf(call);
    run[isSent ? 'sent' : 'received']++;
    run.busyUntil = Math.max(run.busyUntil, outcome === 'waiting' ? Infinity : (endedAt ?? at));
    if (run.pending !== null && at - run.pending.at < NEAR_MS) run.pending.add();
    run.pending = null;
    this.#ofConnection.set(client.number, (this.#ofConnection.get(client.number) ?? 0) + 1);
  }

  #fail(kind: (typeof FAILURES)[number], target: string, call: CallRecord): void {
    const { label } = call.client;
    this.#failing.set(label, (this.#failing.get(label) ?? new Set<string>()).add(target));
    this.#add(kind, label, target, call);
  }

  /** A failure that the same call has got over, as during an election or before a service started, is no mistake. */
  #succeed(target: string, { client: { label } }: CallRecord): void {
    const targets = this.#failing.get(label);
    if (!targets?.delete(target)) return;
    if (targets.size === 0) this.#failing.delete(label);
    for (const kind of FAILURES) this.#groups.delete(`${kind} ${target} ${label}`);
  }

  #add(kind: CallMistakeKind, program: string, target: string, call: CallRecord): void {
    const key = `${kind} ${target} ${program}`;
    const group = this.#groups.get(key) ?? { kind, program, target, calls: [] };
    group.calls.push(call);
    this.#groups.set(key, group);
  }
}

/** Several durable consumers that are each created once are a program's set-up. */
function isChurn(creations: readonly CallRecord[]): boolean {
  const durables = new Set(creations.flatMap(({ consumer }) => (consumer?.config?.isDurable ? [consumer] : [])));
  const lastsMs = (creations.at(-1)?.at ?? 0) - (creations[0]?.at ?? 0);
  return durables.size <= creations.length / 2 || lastsMs > CONNECTS_WITHIN_MS;
}

/** A subject without its ids. A version is no id: a call on `v2` that works says nothing of `v1`. */
function patternOf(subject: string): string {
  const isId = (token: string) => token.length >= ID_LENGTH || (/\d/.test(token) && !/^v\d+$/i.test(token));
  return subject
    .split('.')
    .map((token) => (isId(token) ? '*' : token))
    .join('.');
}

/** Whether a publish asked for an ack, and did not get it in time. */
export function isUnacked({ outcome, at, endedAt, client }: CallRecord): boolean {
  if (outcome === 'sent' || outcome === 'received' || outcome === 'not-received') return false;
  return (
    endedAt === null || endedAt - at > TIMELY_MS || (client.isBroken && (client.closedAt ?? 0) - endedAt < TIMELY_MS)
  );
}

/** The `Nats-Msg-Id` of a publish; empty without one. */
export function idOf(call: CallRecord): string {
  return headerIn(framesOf(call)[0]?.headers.toString('latin1') ?? '', 'Nats-Msg-Id') ?? '';
}

function consumerOf({ stream, consumer }: CallRecord): string {
  return `${stream}/${consumer?.name}`;
}
