import type { ValueSource } from './serve.ts';

/**
 * Wraps a topic's source so that it delivers nothing until its data has been loaded, that is, until `reading` resolves.
 * Before that, the source's empty initial value would wrongly suggest that there are no items. Later subscribers get
 * the value at once.
 */
export function afterReading<T>(source: ValueSource<T>, reading: Promise<unknown>): ValueSource<T> {
  let isRead = false;
  void reading.then(() => (isRead = true));
  return {
    subscribe(deliver) {
      if (isRead) return source.subscribe(deliver);
      let stop: (() => void) | null = null;
      let isOver = false;
      void reading.then(() => {
        if (!isOver) stop = source.subscribe(deliver);
      });
      return () => {
        isOver = true;
        stop?.();
      };
    },
  };
}
