import { ByteQueue } from './byte-queue.ts';
import type { MakeStage } from './stage.ts';
import type { TokenBucket } from './token-bucket.ts';

/**
 * The most bytes that the bandwidth limiter buffers. Beyond that it stops reading, and the sender has to wait once the
 * kernel's buffers are full.
 */
const LIMIT = 64 * 1024;

/**
 * Returns a stage that passes only as many bytes per second as the token bucket allows. Connections that share the
 * bucket take turns.
 */
export function bandwidthStage(bucket: TokenBucket): MakeStage {
  return (out) => {
    const queue = new ByteQueue();
    let isWaiting = false;
    let ended = false;

    const give = (): void => {
      isWaiting = false;
      const wasFull = queue.size >= LIMIT;
      while (queue.size > 0) {
        const tokens = bucket.take(queue.headSize);
        if (tokens === 0) break;
        out.push(queue.take(tokens));
      }
      if (queue.size > 0) {
        isWaiting = true;
        bucket.wait(give, queue.headSize);
      } else if (ended) {
        out.end();
      }
      if (wasFull && queue.size < LIMIT) out.drained();
    };

    return {
      get full() {
        return queue.size >= LIMIT;
      },
      push: (chunk) => {
        queue.add(chunk);
        if (!isWaiting) give();
      },
      end: () => {
        ended = true;
        if (queue.size === 0) out.end();
      },
      takeAll: () => {
        bucket.leave(give);
        isWaiting = false;
        ended = false;
        return queue.takeAll();
      },
    };
  };
}
