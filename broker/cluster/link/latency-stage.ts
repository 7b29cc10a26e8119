import { seededRandom } from '#basics/seeded-random.ts';
import type { MakeStage } from './stage.ts';

/**
 * The most bytes that this stage holds. Like a TCP window, this limits a sender to that many bytes per latency period.
 */
const LIMIT = 4 * 1024 * 1024;
/** Data that is due within this time is passed on at once, because timers have a resolution of only 1 ms. */
const CLOSE_ENOUGH_MS = 0.5;

interface Held {
  dueAt: number;
  /** The delayed bytes; `null` stands for the end of the byte stream. */
  chunk: Buffer | null;
}

/**
 * Passes on each piece after `ms`, plus or minus up to `jitterMs`. Jitter never changes the order: a piece is never due
 * before the one before it.
 */
export function latencyStage(options: { ms: number; jitterMs: number; seed: number }): MakeStage {
  return (out) => {
    const random = seededRandom(options.seed);
    let queue: Held[] = [];
    let size = 0;
    let lastDueAt = 0;
    let timer: NodeJS.Timeout | null = null;

    const add = (chunk: Buffer | null): void => {
      const delay = Math.max(0, options.ms + (random() * 2 - 1) * options.jitterMs);
      lastDueAt = Math.max(lastDueAt, performance.now() + delay);
      queue.push({ dueAt: lastDueAt, chunk });
      size += chunk?.length ?? 0;
      timer ??= setTimeout(give, lastDueAt - performance.now());
    };

    const give = (): void => {
      timer = null;
      const wasFull = size >= LIMIT;
      const now = performance.now() + CLOSE_ENOUGH_MS;
      const later = queue.findIndex((held) => held.dueAt > now);
      const due = queue.splice(0, later < 0 ? queue.length : later);
      for (const { chunk } of due) {
        size -= chunk?.length ?? 0;
        if (chunk === null) out.end();
        else out.push(chunk);
      }
      const next = queue[0];
      if (next !== undefined) timer ??= setTimeout(give, next.dueAt - performance.now());
      if (wasFull && size < LIMIT) out.drained();
    };

    return {
      get full() {
        return size >= LIMIT;
      },
      push: add,
      end: () => add(null),
      takeAll: () => {
        if (timer !== null) clearTimeout(timer);
        timer = null;
        const taken = queue.flatMap(({ chunk }) => chunk ?? []);
        queue = [];
        size = 0;
        return taken;
      },
    };
  };
}
