import { setTimeout as delay } from 'node:timers/promises';
import type { ValueSource } from './serve.ts';

/** A slow reading is followed by a pause of so many times its length, and at most so many intervals. */
const REST = 4;

/**
 * A topic that reads its value again and again while it has its subscriber, and delivers what has changed.
 *
 * @param read must not reject
 * @param textOf what two values have in common if the second need not be delivered
 */
export function polled<T>(
  everyMs: number,
  read: () => Promise<T>,
  textOf: (value: T) => string = JSON.stringify,
): ValueSource<T> {
  return {
    subscribe: (deliver) => {
      const over = new AbortController();
      const poll = async () => {
        for (let before = ''; !over.signal.aborted;) {
          const startedAt = performance.now();
          const value = await read();
          const text = textOf(value);
          if (text !== before && !over.signal.aborted) deliver(value);
          before = text;
          // A reading takes time of another process that has more to do, so it gets only a part of that.
          const restMs = REST * Math.min(everyMs, performance.now() - startedAt);
          await delay(Math.max(everyMs, restMs), null, { ref: false });
        }
      };
      void poll();
      return () => over.abort();
    },
  };
}
