import type { Design } from '../document.ts';
import { withStream, withConsumer, checkStream, checkConsumer, isSameConsumer } from './assets.ts';
import type { Refused } from './make-offer.ts';

/**
 * Checks the streams and consumers that are new or changed in `after`, and returns the first refusal; `null` if there
 * is none.
 */
export function checkAssets(before: Design, after: Design): Refused | null {
  const old = new Set<unknown>([...before.streams, ...before.consumers]);
  for (const stream of after.streams.filter((item) => !old.has(item))) {
    const was = before.streams.find(({ name }) => name === stream.name);
    const refused = checkStream(
      was ? withStream(after, was) : { ...after, streams: after.streams.filter((other) => other !== stream) },
      stream,
    );
    if (refused) return refused;
  }
  for (const consumer of after.consumers.filter((item) => !old.has(item))) {
    const was = before.consumers.find((other) => isSameConsumer(other, consumer));
    const refused = checkConsumer(
      was ? withConsumer(after, was) : { ...after, consumers: after.consumers.filter((other) => other !== consumer) },
      consumer,
    );
    if (refused) return refused;
  }
  return null;
}
