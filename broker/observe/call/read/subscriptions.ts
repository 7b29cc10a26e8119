import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { hasWildcard } from '#basics/subject/subject.ts';
import type { Frame } from '#broker/cluster/link/index.ts';
import type { CallLog } from '../call-log.ts';
import { remember } from '../open-calls.ts';
import type { CallRecord, Client } from '../record.ts';
import { inboxOf } from './subjects.ts';

const MAX_SUBSCRIPTIONS = 20_000;

export interface Subscription {
  readonly sid: string;
  readonly call: CallRecord;
  /** Whether it takes answers or deliveries, and is so only a step of other calls. */
  isInbox: boolean;
  /** The number of messages after which the server ends it. */
  max: number;
}

/** The subscriptions of one connection. */
export class Subscriptions {
  readonly #log: CallLog;
  readonly #client: Client;
  readonly #onEnd: (subscription: Subscription) => void;
  readonly #bySid = new Map<string, Subscription>();
  readonly #bySubject = new Map<string, Subscription>();
  readonly #wildcards = new PatternIndex<Subscription>();
  /** The start of the last reply subject. Most connections have one inbox for all requests. */
  #inbox: string | null = null;
  #hasDenied = false;

  constructor(log: CallLog, client: Client, onEnd: (subscription: Subscription) => void) {
    this.#log = log;
    this.#client = client;
    this.#onEnd = onEnd;
  }

  get all(): Iterable<Subscription> {
    return this.#bySid.values();
  }

  /** Reads `SUB subject [queue] sid`. */
  subscribe(frame: Frame): Subscription | null {
    const [subject, ...rest] = frame.arguments.split(/\s+/);
    const sid = rest.pop();
    if (subject === undefined || sid === undefined) return null;
    const call = this.#log.begin(this.#client, 'subscribe', subject, 'subscribed', frame);
    if (rest[0] !== undefined) call.note({ name: rest[0] });
    const isInbox = subject.startsWith('_INBOX') && !subject.endsWith('_INBOX.>');
    // A service subscribes nine times for its discovery.
    call.isFolded = isInbox || subject.startsWith('$SRV.');
    if (!isInbox) this.#log.noteSubscription(this.#client, subject);
    const subscription = { sid, call, isInbox, max: Infinity };
    remember(this.#bySid, sid, subscription, MAX_SUBSCRIPTIONS);
    remember(this.#bySubject, subject, subscription, MAX_SUBSCRIPTIONS);
    if (hasWildcard(subject) && this.#wildcards.size < MAX_SUBSCRIPTIONS) this.#wildcards.add(subject, subscription);
    return subscription;
  }

  /** Reads `UNSUB sid [max]`. */
  unsubscribe(frame: Frame): void {
    const [sid = '', max] = frame.arguments.split(/\s+/);
    const subscription = this.#bySid.get(sid);
    if (subscription === undefined) return;
    this.#log.add(subscription.call, frame);
    subscription.max = Number(max) || 0;
    if (subscription.call.count >= subscription.max) this.#end(subscription);
  }

  /** Counts a message for its subscription, and returns that. */
  receive(frame: Frame): Subscription | undefined {
    const subscription = this.#bySid.get(frame.sid);
    if (subscription !== undefined && ++subscription.call.count >= subscription.max) this.#end(subscription);
    return subscription;
  }

  withSubject(subject: string): Subscription | undefined {
    return this.#bySubject.get(subject);
  }

  /** The subscription that gets the answers on a reply subject. */
  forReply(reply: string): Subscription | undefined {
    // The answers to a fast batch come on `INBOX.BATCH.>`.
    const wildcard = reply.endsWith('.$FI') ? `${reply.split('.').slice(0, -5).join('.')}.>` : inboxOf(reply);
    return this.#bySubject.get(reply) ?? this.#bySubject.get(wildcard);
  }

  /** Whether the connection would get an answer on a reply subject, or has been denied the subscription for it. */
  listensOn(reply: string): boolean {
    if (this.#hasDenied || (this.#inbox !== null && reply.startsWith(this.#inbox))) return true;
    const found = this.forReply(reply)?.call.subject;
    if (found?.endsWith('.*')) this.#inbox = found.slice(0, -1);
    return found !== undefined || this.#wildcards.hasColliding(reply);
  }

  /** Notes that a subscription takes answers or deliveries. An inbox need not begin with `_INBOX`. */
  useAsInbox(subscription: Subscription | undefined): void {
    if (subscription === undefined || subscription.isInbox) return;
    subscription.isInbox = true;
    this.#log.programOf(this.#client)?.subscribed.delete(subscription.call.subject);
    if (subscription.call.outcome !== 'denied') this.#log.fold(subscription.call);
  }

  /** Records that the server has refused a subscription. Returns whether it is known. */
  deny(subject: string, frame: Frame, text: string): boolean {
    const subscription = this.#bySubject.get(subject);
    if (subscription === undefined) return false;
    this.#hasDenied = true;
    this.#end(subscription);
    this.#log.end(subscription.call, 'denied', frame).note({ text }).isFolded = false;
    return true;
  }

  #end(subscription: Subscription): void {
    const { sid, call } = subscription;
    this.#bySid.delete(sid);
    this.#wildcards.remove(call.subject, subscription);
    if (this.#bySubject.get(call.subject) === subscription) this.#bySubject.delete(call.subject);
    call.outcome = 'unsubscribed';
    this.#log.touch(call);
    this.#onEnd(subscription);
  }
}
