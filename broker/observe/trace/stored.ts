import { readAckSubject } from '#basics/nats/ack-subject.ts';
import type { CallRecord } from '../call/record.ts';
import { headerOf, type Message } from './message.ts';
import { isOneAccount, type Snapshot } from './snapshot.ts';

/** The servers run on this computer, but read its clock in another way than the log does. */
export const CLOCKS_DIFFER_MS = 10;

/** A message in a stream, with the calls that name its sequence. */
export class Stored {
  readonly stream: string;
  readonly sequence: number;
  account: string | null;
  /** When the stream stored it. Without a delivery, it is the time of the ack. */
  at: number;
  /** Whether `at` is the stream's own time, and not that of an ack or of a copy. */
  isTimed = false;
  /** `null` if neither a call nor the stream has shown it. */
  message: Message | null = null;
  /** The publish that was acked with its sequence. */
  publish: CallRecord | null = null;
  readonly deliveries: CallRecord[] = [];

  constructor(stream: string, sequence: number, account: string | null, at: number) {
    this.stream = stream;
    this.sequence = sequence;
    this.account = account;
    this.at = at;
  }
}

/** Where a copy or a republished message comes from, by the headers that the server gave it. */
export interface Origin {
  stream: string;
  sequence: number;
  how: 'source' | 'republish';
}

/**
 * Tells the stored messages apart. A stream and a sequence are not enough: a stream that was deleted and created again
 * uses its sequences again, and so does one with the same name in another account.
 */
export class StoredMessages {
  readonly #snapshot: Snapshot;
  readonly #known = new Map<string, Stored[]>();

  constructor(snapshot: Snapshot) {
    this.#snapshot = snapshot;
  }

  /** The message that a call has stored or delivered. */
  of(call: CallRecord): Stored | undefined {
    return this.at(call.stream ?? '', call.sequence ?? 0).find(
      ({ publish, deliveries }) => publish === call || deliveries.includes(call),
    );
  }

  /** The latest message that had a sequence at a time. */
  latest(stream: string, sequence: number, account: string | null, at = Infinity): Stored | undefined {
    return this.at(stream, sequence).findLast(
      (stored) => isOneAccount(stored.account, account) && (stored.publish?.at ?? stored.at) <= at + CLOCKS_DIFFER_MS,
    );
  }

  /** The message with a sequence that was stored at a time. It is added if no call names it. */
  ensure(stream: string, sequence: number, account: string | null, at: number, message: Message | null): Stored {
    const all = this.at(stream, sequence);
    const known = all.find((each) => isOneAccount(each.account, account) && wasStoredAt(each, at));
    const stored = known ?? new Stored(stream, sequence, account, at);
    if (known === undefined) all.push(stored);
    stored.account ??= account;
    if (stored.deliveries.length === 0 && message !== null) Object.assign(stored, { message, at, isTimed: true });
    return stored;
  }

  /** The messages that have had a sequence, oldest first. */
  at(stream: string, sequence: number): Stored[] {
    const key = `${stream} ${sequence}`;
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    const all: Stored[] = [];
    this.#known.set(key, all);
    for (const call of this.#snapshot.withSequence(stream, sequence)) {
      const [message, { account }] = [this.#snapshot.messageOf(call), call.client];
      if (call.outcome === 'stored') {
        const stored = new Stored(stream, sequence, account, call.endedAt ?? call.at);
        all.push(Object.assign(stored, { publish: call, message }));
      } else if (call.isDelivery && message !== null) {
        const at = readAckSubject(message.reply ?? '')?.storedAt ?? call.at;
        this.ensure(stream, sequence, account, at, message).deliveries.push(call);
      }
    }
    return all;
  }
}

/** @param mayBeSourced whether it is in a stream that has sources */
export function originOf(message: Message | null, mayBeSourced = false): Origin | null {
  if (!message?.headers.includes('\nNats-Stream')) return null;
  // "ORDERS 3 > >". The name of a stream in another account or domain has a hash after a colon.
  const [source, sourced] = headerOf(message, 'Nats-Stream-Source')?.split(' ') ?? [];
  const [stream, republished] = [headerOf(message, 'Nats-Stream'), headerOf(message, 'Nats-Sequence')];
  // A republished message keeps the header of a source, and a sourced one those of a republish.
  const isRepublished = !mayBeSourced || source === undefined;
  if (stream !== null && Number(republished) > 0 && isRepublished)
    return { stream, sequence: Number(republished), how: 'republish' };
  if (source === undefined || !(Number(sourced) > 0)) return null;
  return { stream: source.replace(/:.*/, ''), sequence: Number(sourced), how: 'source' };
}

/** The headers of a copy, without those that name its origin. */
export function withoutOrigin(headers: string): string {
  return headers.replaceAll(/\r\nNats-Stream(?:-Source)?:[^\r]*/g, '');
}

function wasStoredAt({ publish, deliveries, at }: Stored, time: number): boolean {
  if (publish === null || deliveries.length > 0) return Math.abs(at - time) < 1;
  return time >= publish.at - CLOCKS_DIFFER_MS && time <= (publish.endedAt ?? Infinity) + CLOCKS_DIFFER_MS;
}
