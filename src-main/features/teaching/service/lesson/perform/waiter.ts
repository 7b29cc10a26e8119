import { setTimeout as delay } from 'node:timers/promises';
import { retry, waitUntil } from '#basics/node/wait/index.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';

const POLL_MS = 50;

/** Waits with a time limit, and stops when the learner leaves the lesson. */
export class Waiter {
  readonly #signal: AbortSignal;

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  /** @throws JetlabError `not-ready-in-time`, or the abort reason if the learner leaves the lesson */
  async until(
    what: string,
    isSo: () => boolean,
    withinMs: number,
    lastSeen: () => string = () => 'not yet',
  ): Promise<void> {
    if (await waitUntil(isSo, { timeoutMs: withinMs, everyMs: POLL_MS, signal: this.#signal })) return;
    this.#signal.throwIfAborted();
    throw labError('not-ready-in-time', { what, seconds: withinMs / 1_000, lastSeen: lastSeen() });
  }

  /** Repeats the work until it succeeds or the time is over. */
  async retry<T>(work: () => Promise<T>, withinMs: number): Promise<T> {
    const polling = { timeoutMs: withinMs, everyMs: POLL_MS * 5, signal: this.#signal };
    try {
      return await retry(work, () => true, polling);
    } catch (error) {
      this.#signal.throwIfAborted();
      throw error;
    }
  }

  async pass(ms: number): Promise<void> {
    await delay(ms, undefined, { signal: this.#signal });
  }

  throwIfLeft(): void {
    this.#signal.throwIfAborted();
  }
}
