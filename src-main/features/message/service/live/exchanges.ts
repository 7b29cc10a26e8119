import type { LiveExchange, LiveStatus } from '../../model/live.ts';
import { payloadHead } from './payload-head.ts';

/** How many requests to remember, with or without a reply. */
const MAX_EXCHANGES = 2_000;
/**
 * After this time without a reply, a request counts as `silent`. If a reply arrives later, the request counts as
 * `answered`.
 */
const SILENT_AFTER_MS = 30_000;

export interface Seen {
  n: number;
  at: number;
  subject: string;
  payload: Uint8Array;
}

/** Pairs the requests that a live session sees with their replies, by the reply subject. */
export class Exchanges {
  readonly #byReply = new Map<string, LiveExchange>();
  #asked = 0;
  #answered = 0;
  #silent = 0;

  /** Records a request, which is any message with a reply subject. */
  asked(request: Seen, reply: string): void {
    this.#asked++;
    // A request that reuses a reply subject begins a new exchange. Move the old exchange to a unique map key, so that
    // it stays listed but gets no further replies.
    const old = this.#byReply.get(reply);
    if (old !== undefined) {
      this.#byReply.delete(reply);
      this.#byReply.set(`${reply} ${old.n}`, old);
    }
    this.#byReply.set(reply, {
      n: request.n,
      at: request.at,
      subject: request.subject,
      size: request.payload.length,
      head: payloadHead(request.payload),
      reply: null,
      isSilent: false,
      more: 0,
    });
    if (this.#byReply.size <= MAX_EXCHANGES) return;
    const [oldest] = this.#byReply.keys();
    if (oldest !== undefined) this.#byReply.delete(oldest);
  }

  /** Records a reply. Ignores it if Jetlab has not seen its request. */
  answered(reply: { at: number; subject: string; payload: Uint8Array; error: string | null }): void {
    const exchange = this.#byReply.get(reply.subject);
    if (exchange === undefined) return;
    if (exchange.reply !== null) {
      exchange.more++;
      return;
    }
    this.#answered++;
    if (exchange.isSilent) this.#silent--;
    exchange.isSilent = false;
    exchange.reply = {
      tookMs: reply.at - exchange.at,
      size: reply.payload.length,
      head: payloadHead(reply.payload),
      error: reply.error,
    };
  }

  tick(now: number): void {
    for (const exchange of this.#byReply.values()) {
      if (exchange.reply !== null || exchange.isSilent || now - exchange.at < SILENT_AFTER_MS) continue;
      exchange.isSilent = true;
      this.#silent++;
    }
  }

  get counts(): Omit<LiveStatus['exchanges'], 'isWatched'> {
    const waiting = Math.max(0, this.#asked - this.#answered - this.#silent);
    return { asked: this.#asked, answered: this.#answered, silent: this.#silent, waiting };
  }

  newest(count: number): LiveExchange[] {
    return [...this.#byReply.values()].toSorted((a, b) => b.n - a.n).slice(0, count);
  }
}
