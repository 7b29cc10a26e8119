import { JetlabError } from '#basics/errors/errors.ts';
import { isTransient } from '#platform/nats/retry-during-election.ts';
import { readDirectly } from '../direct-get.ts';
import type { BatchLimits, RawMessage, Servers } from '../stored-message.ts';
import type { Range } from './require-whole.ts';

/** A server answers each request on one core, and takes longer for it than Jetlab takes to read the answer. */
const REQUESTS_AHEAD = 2;
/** The share of a batch that the next one may repeat. With more gaps than that, requests ahead are wasted. */
const MAX_OVERLAP = 0.25;
const SILENCE_MS = 20_000;

interface Request {
  from: number;
  answer: Promise<RawMessage[] | null>;
}

/** Reads a range with direct gets. While the sequences have few gaps, it requests several batches at once. */
export class ReplicaReader {
  readonly #servers: Servers;
  readonly #range: Range;
  readonly #limits: BatchLimits;
  /** In the order of their first sequence. */
  readonly #ahead: Request[] = [];
  #hasFewGaps = false;

  constructor(servers: Servers, range: Range, limits: BatchLimits) {
    this.#servers = servers;
    this.#range = range;
    this.#limits = limits;
  }

  /**
   * Reads the next messages without a hole. Returns `null` if the stream has `allow_direct` off or no leader, or if its
   * server has no batches.
   */
  async read(from: number): Promise<RawMessage[] | null> {
    const { count } = this.#limits;
    const isRequested = (this.#ahead[0]?.from ?? Infinity) <= from;
    const request = (isRequested ? this.#ahead.shift() : undefined) ?? this.#request(from);
    while (this.#hasFewGaps && this.#ahead.length < REQUESTS_AHEAD) {
      const next = (this.#ahead.at(-1) ?? request).from + count;
      if (next > this.#range.to) break;
      this.#ahead.push(this.#request(next));
    }
    const messages = await request.answer;
    this.#hasFewGaps = (messages?.[count - 1]?.seq ?? Infinity) < request.from + count * (1 + MAX_OVERLAP);
    if (messages === null || request.from === from) return messages;
    const rest = messages.filter(({ seq }) => seq >= from);
    return rest.length > 0 ? rest : this.read(from);
  }

  #request(from: number): Request {
    const answer = this.#ask(from);
    // If the caller stops early, the answer is never awaited, and its error must not be an unhandled rejection.
    answer.catch(() => undefined);
    return { from, answer };
  }

  async #ask(from: number): Promise<RawMessage[] | null> {
    const { stream, subject, to } = this.#range;
    const query = { seq: from, ...(subject !== null && { next_by_subj: subject }) };
    const batch = { ...this.#limits, count: Math.min(this.#limits.count, to - from + 1) };
    const messages: RawMessage[] = [];
    const take = (message: RawMessage): void => void messages.push(message);
    try {
      const read = await readDirectly(this.#servers, stream, query, take, { batch, silenceMs: SILENCE_MS });
      const isSingle = read.pending === null && messages.length === 1 && from < to;
      return read.isSure && !isSingle ? messages : null;
    } catch (error) {
      if (error instanceof JetlabError && isTransient(error)) return null;
      throw error;
    }
  }
}
