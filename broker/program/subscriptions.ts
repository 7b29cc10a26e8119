import type { Frame } from '../link/index.ts';
import type { ProgramStats } from './program-stats.ts';
import { asksForConsumer, pushConsumerIn } from './wire.ts';

/**
 * How many subscriptions, and how many open requests, are remembered per connection. Current clients use one inbox
 * subscription for all their requests, but old clients subscribe once per request.
 */
const MAX_REMEMBERED = 1_000;

/** Tracks what one connection subscribes to: inboxes, push consumers, and subjects on which it gets core messages. */
export class Subscriptions {
  readonly #stats: ProgramStats;
  /**
   * The subscription id for each subject. When Jetlab fakes a server's refusal of a publish, the MSG must carry the id
   * of the inbox subscription, or the client would ignore it.
   */
  readonly #sids = new Map<string, string>();
  /** The reply subjects of the program's pending API requests about consumers. */
  readonly #asked = new Map<string, true>();
  /** The push consumers that API responses to the program have described, by their deliver subject. */
  readonly #pushes = new Map<string, { stream: string; name: string }>();
  /** The reply subjects of the requests that the program has not answered. */
  readonly #requests = new Map<string, true>();

  constructor(stats: ProgramStats) {
    this.#stats = stats;
  }

  subscribed(subject: string, sid: string): void {
    remember(this.#sids, subject, sid);
    const consumer = this.#pushes.get(subject);
    if (consumer) this.#stats.pushes(consumer, subject);
    else if (!/^(?:_INBOX|\$)/.test(subject)) this.#stats.subscribes(subject);
  }

  /**
   * Records the subscription on which a response arrived. The program may have subscribed before Jetlab began to
   * observe it.
   */
  answeredOn(reply: string, sid: string): void {
    if (this.#sids.size === 0 || this.#stats.trips.length > 0) remember(this.#sids, inboxOf(reply), sid);
  }

  /** The id of the subscription that gets the answer to a publish. */
  sidFor({ reply, batch }: { reply: string | null; batch: { id: string } | null }): string | undefined {
    return this.#sids.get(reply ?? '') ?? this.#sids.get(inboxOf(reply ?? '')) ?? this.#sids.get(`${batch?.id}.>`);
  }

  /** Remembers the reply subject of an API request about a consumer, so that `received` recognizes the response. */
  asks(subject: string, reply: string | null): void {
    if (reply !== null && asksForConsumer(subject)) remember(this.#asked, reply, true);
  }

  /** Records an incoming message that is neither a JetStream delivery nor the response to a publish. */
  received(frame: Frame): void {
    const { reply, words, bytes, headersAt, payloadAt } = frame;
    const subject = words[1] ?? '';
    const push = this.#asked.delete(subject) ? pushConsumerIn(frame) : null;
    if (push) {
      remember(this.#pushes, push.deliversTo, push.consumer);
      if (this.#sids.has(push.deliversTo)) this.#stats.pushes(push.consumer, push.deliversTo);
    }
    const isStatus = payloadAt > headersAt && bytes.toString('latin1', headersAt, headersAt + 9) === 'NATS/1.0 ';
    if (isStatus || subject.startsWith('_INBOX') || subject.startsWith('$')) return;
    this.#stats.other.received++;
    if (reply !== null) remember(this.#requests, reply, true);
  }

  /**
   * Returns whether a publish to this subject is the program's reply to a request. If so, counts the reply in the
   * stats.
   */
  replies(subject: string): boolean {
    if (this.#requests.size === 0 || !this.#requests.delete(subject)) return false;
    this.#stats.other.replied++;
    return true;
  }
}

function remember<T>(map: Map<string, T>, key: string, value: T): void {
  if (map.set(key, value).size > MAX_REMEMBERED) map.delete(map.keys().next().value ?? '');
}

/** Returns the inbox subscription for a reply subject: `_INBOX.abc.*` for `_INBOX.abc.1`. */
function inboxOf(reply: string): string {
  return `${reply.slice(0, reply.lastIndexOf('.'))}.*`;
}
