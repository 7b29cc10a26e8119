import type { Answer } from './answer.ts';

/** Time limits for the attempts of a message. */
export interface RetryPolicy {
  /**
   * How long one attempt waits for its answer, on average. The exact time differs from message to message, so that
   * attempts do not all time out at once.
   */
  attemptMs: number;
  /** How long a message is retried in total. After that, it ends as `failed` or `indeterminate`. */
  timeoutMs: number;
  retries: 'until-acked' | 'never';
}

export const UNTIL_ACKED: RetryPolicy = { attemptMs: 1_000, timeoutMs: 30_000, retries: 'until-acked' };

/** One message that waits for its ack. Times in milliseconds. */
export interface Message {
  readonly seq: number;
  readonly takenAt: number;
  /** Number of attempts, including the present one. */
  attempts: number;
  /** When the last attempt was sent; `null` before the first. */
  sentAt: number | null;
  /**
   * `due`: the next attempt starts at the time `until`. `out`: an attempt was sent, and times out at the time `until`.
   */
  at: 'due' | 'out';
  until: number;
  /** True if an attempt had an unknown outcome, so the stream might contain the message although no ack came. */
  maybeStored: boolean;
  /** The error of the last attempt without an ack. */
  trouble: { code: number; text: string } | null;
}

/** The outcome of a message. */
export interface Ended {
  message: Message;
  outcome: 'acked' | 'failed' | 'indeterminate';
  /** The stream's ack; `null` if there is none. */
  ack: Ack | null;
}

type Ack = Extract<Answer, { kind: 'ack' }>;

/**
 * Message counts by outcome. `taken` is the number of messages created, and always equals acked + failed +
 * indeterminate + inFlight.
 */
export interface Counts {
  taken: number;
  acked: number;
  /** Acked messages that an earlier attempt had stored. */
  duplicates: number;
  failed: number;
  indeterminate: number;
  inFlight: number;
  /** Attempts after the first one of each message. */
  retries: number;
}

/**
 * Tracks the messages in flight and decides when each is retried. It uses no clock and no socket.
 *
 * A new message is `due`, and becomes `out` when an attempt is sent. An ack ends it as `acked`. After a temporary
 * refusal, a lost connection or an attempt that timed out (1 s by default), it is `due` again. After a permanent
 * refusal, or when its total time (30 s by default) is over, it ends as `failed` or `indeterminate`.
 *
 * A message is `failed` only if the server refused every attempt, or if no attempt was sent. If the outcome of one
 * attempt is unknown, the message is `indeterminate`. Each attempt carries the same message id, so that the server
 * stores it once.
 */
export class Outbox {
  readonly #waiting = new Map<number, Message>();
  readonly #policy: RetryPolicy;
  readonly #counts = { taken: 0, acked: 0, duplicates: 0, failed: 0, indeterminate: 0, retries: 0 };

  constructor(policy: RetryPolicy = UNTIL_ACKED) {
    this.#policy = policy;
  }

  get counts(): Counts {
    return { ...this.#counts, inFlight: this.#waiting.size };
  }

  get inFlight(): number {
    return this.#waiting.size;
  }

  /** Adds a new message, which is due at once. */
  take(now: number): Message {
    this.#counts.taken += 1;
    const message: Message = {
      seq: this.#counts.taken,
      takenAt: now,
      attempts: 0,
      sentAt: null,
      at: 'due',
      until: now,
      maybeStored: false,
      trouble: null,
    };
    this.#waiting.set(message.seq, message);
    return message;
  }

  /** The messages that are due for their next attempt, oldest first. */
  due(now: number): Message[] {
    const result: Message[] = [];
    for (const message of this.#waiting.values())
      if (message.at === 'due' && message.until <= now && !this.#isSpent(message)) result.push(message);
    return result;
  }

  /** Records that the publisher is sending an attempt. */
  attempted(message: Message, now: number): void {
    message.attempts += 1;
    message.sentAt = now;
    if (message.attempts > 1) this.#counts.retries += 1;
    message.at = 'out';
    message.until = now + this.#policy.attemptMs + 10 * (spread(message.seq, 31) - 15);
  }

  /**
   * Records the response to an attempt, and returns the message's outcome. An ack is accepted for any attempt, but
   * other responses are ignored unless they are for the current attempt. Returns `null` if the message is still in
   * flight, or had already ended.
   */
  answered(seq: number, attempt: number, answer: Answer, now: number): Ended | null {
    const message = this.#waiting.get(seq);
    if (!message) return null;
    if (answer.kind === 'ack') return this.#end(message, 'acked', answer);
    if (message.at !== 'out' || message.attempts !== attempt) return null;
    message.trouble = { code: answer.kind === 'not-stored' ? answer.code : 0, text: answer.text };
    if (answer.kind === 'unknown') message.maybeStored = true;
    if (answer.kind === 'not-stored' && !answer.retry) return this.#endWithoutAck(message);
    this.#tryAgain(message, now);
    return null;
  }

  /**
   * Times out the attempts that have waited too long. Gives up on the messages that have no time or no attempts left,
   * and returns their outcomes.
   */
  expire(now: number): Ended[] {
    const ended: Ended[] = [];
    for (const message of this.#waiting.values()) {
      if (message.at === 'out' && message.until <= now) lose(message, 'No answer came', now);
      if (now - message.takenAt >= this.#policy.timeoutMs || this.#isSpent(message)) {
        if (message.at === 'out') lose(message, 'No answer came', now);
        ended.push(this.#endWithoutAck(message));
      }
    }
    return ended;
  }

  /** Records that the connection is lost. Messages without a response may have arrived or not, and are due again. */
  disconnected(now: number): void {
    for (const message of this.#waiting.values()) {
      if (message.at === 'out') lose(message, 'The connection was lost before an answer came', now);
    }
  }

  /** Gives up on all messages that still wait for an ack, and returns their outcomes. */
  giveUp(now: number): Ended[] {
    this.disconnected(now);
    return [...this.#waiting.values()].map((message) => this.#endWithoutAck(message));
  }

  /** Whether the message has no attempts left. */
  #isSpent(message: Message): boolean {
    return this.#policy.retries === 'never' && message.attempts > 0 && message.at === 'due';
  }

  #endWithoutAck(message: Message): Ended {
    return this.#end(message, message.maybeStored ? 'indeterminate' : 'failed', null);
  }

  #end(message: Message, outcome: Ended['outcome'], ack: Ack | null): Ended {
    this.#waiting.delete(message.seq);
    this.#counts[outcome] += 1;
    if (ack?.duplicate) this.#counts.duplicates += 1;
    return { message, outcome, ack };
  }

  /**
   * Schedules the next attempt. The more messages wait, the more their retries are spread out: one message is retried
   * after 20 ms, a thousand after 20 to 640 ms. That way the retries do not flood servers that are electing a leader,
   * yet some message is retried soon enough to notice the new leader within about 20 ms.
   */
  #tryAgain(message: Message, now: number): void {
    const lanes = Math.min(32, Math.ceil(this.#waiting.size / 32));
    message.at = 'due';
    message.until = now + 20 + 20 * spread(message.seq + message.attempts, lanes);
  }
}

/** Records that the current attempt got no response, and makes the next one due. */
function lose(message: Message, text: string, now: number): void {
  message.maybeStored = true;
  message.trouble = { code: 0, text };
  message.at = 'due';
  message.until = now;
}

/**
 * Assigns a message to one of `lanes` time slots, so that not all messages retry or time out in the same millisecond.
 */
function spread(seq: number, lanes: number): number {
  return seq % lanes;
}
