import { setImmediate } from 'node:timers/promises';

/** The longest time that the host works on one task before it yields to the event loop. */
const MAX_MS = 10;
/** The same for the links, which every message of the user's programs must pass meanwhile. */
export const BRIEF_MS = 2;

let lastTurn: Promise<void> = Promise.resolve();

/**
 * Resolves in a later turn of the event loop, a separate one for each caller, so that the host reads its sockets
 * between any two pieces of work. Timers cannot ensure that, because all timers that are due run in the same turn.
 */
export function nextTurn(): Promise<void> {
  return (lastTurn = lastTurn.then(() => setImmediate()));
}

/**
 * Splits long work over several turns of the event loop, so that other requests are served in between.
 * Write this between the steps of the work:
 *
 *     if (turns.isDue) await turns.give();
 */
export class Turns {
  readonly #maxMs: number;
  #since = performance.now();

  constructor(maxMs = MAX_MS) {
    this.#maxMs = maxMs;
  }

  get isDue(): boolean {
    return performance.now() - this.#since > this.#maxMs;
  }

  async give(): Promise<void> {
    await nextTurn();
    this.#since = performance.now();
  }
}

/**
 * Calls `work` for each item, beginning in the next turn of the event loop, and lets the host answer others in between.
 */
export async function forEachInTurns<T>(items: Iterable<T>, work: (item: T) => void): Promise<void> {
  const turns = new Turns();
  await turns.give();
  for (const item of items) {
    if (turns.isDue) await turns.give();
    work(item);
  }
}

/**
 * Runs tasks one after another, in FIFO order. After `MAX_MS` of work it yields to the event loop before the next task,
 * so that the host stays responsive. Use it for bursts of callbacks.
 */
export class TurnQueue {
  readonly #turns = new Turns();
  #last: Promise<unknown> = Promise.resolve();

  run<T>(work: () => T): Promise<T> {
    const result = this.#last.then(async () => {
      if (this.#turns.isDue) await this.#turns.give();
      return work();
    });
    this.#last = result.catch(() => undefined);
    return result;
  }
}

export interface TurnTimer {
  cancel(): void;
}

/**
 * Like `setTimeout`, but `work` gets its own turn of the event loop, apart from other timers that are due. Use it for
 * periodic work whose cost grows with the size of the cluster.
 */
export function setTimeoutInTurn(work: () => void, ms: number): TurnTimer {
  let isCancelled = false;
  const timer = setTimeout(() => void nextTurn().then(() => isCancelled || work()), ms);
  return {
    cancel() {
      isCancelled = true;
      clearTimeout(timer);
    },
  };
}
