import { ByteQueue } from './byte-queue.ts';
import type { MakeStage } from './stage.ts';

/** Maximum number of bytes in this stage. */
const LIMIT = 64 * 1024;
/** Data that is due within this time is passed on at once, because timers have a resolution of only 1 ms. */
const CLOSE_ENOUGH_MS = 0.5;
/**
 * After a late timer, the stage may send up to this many pieces at once to catch up. That keeps the average pace right
 * on a busy machine.
 */
const MAX_LATE = 4;

/** Passes on pieces of at most `maxBytes`, one every `delayMs`. After a pause the first piece passes at once. */
export function sliceStage({ maxBytes, delayMs }: { maxBytes: number; delayMs: number }): MakeStage {
  return (out) => {
    const queue = new ByteQueue();
    let nextAt = 0;
    let ended = false;
    let timer: NodeJS.Timeout | null = null;

    const give = (): void => {
      timer = null;
      const wasFull = queue.size >= LIMIT;
      const now = performance.now();
      nextAt = Math.max(nextAt, now - MAX_LATE * delayMs);
      while (queue.size > 0 && nextAt <= now + CLOSE_ENOUGH_MS) {
        nextAt += delayMs;
        out.push(queue.take(maxBytes));
      }
      if (queue.size > 0) timer ??= setTimeout(give, nextAt - now);
      else if (ended) out.end();
      if (wasFull && queue.size < LIMIT) out.drained();
    };

    return {
      get full() {
        return queue.size >= LIMIT;
      },
      push: (chunk) => {
        const wasEmpty = queue.size === 0;
        queue.add(chunk);
        if (wasEmpty) nextAt = Math.max(nextAt, performance.now());
        if (timer === null) give();
      },
      end: () => {
        ended = true;
        if (queue.size === 0) out.end();
      },
      takeAll: () => {
        if (timer !== null) clearTimeout(timer);
        timer = null;
        ended = false;
        return queue.takeAll();
      },
    };
  };
}
