import { bandwidthStage } from './bandwidth-stage.ts';
import { holdStage } from './hold-stage.ts';
import { latencyStage } from './latency-stage.ts';
import { shapeOf, slowCloseOf, type Direction, type LinkMode } from './link-mode.ts';
import { sliceStage } from './slice-stage.ts';
import type { MakeStage } from './stage.ts';
import { TokenBucket } from './token-bucket.ts';

/** Token buckets by name. Each limits the bandwidth of one direction of a link, or of several links together. */
export class Buckets {
  readonly #buckets = new Map<string, TokenBucket>();

  /** Returns the bucket with this name. It is the same object as long as the rate stays the same. */
  of(name: string, bytesPerSecond: number): TokenBucket {
    const known = this.#buckets.get(name);
    if (known?.bytesPerSecond === bytesPerSecond) return known;
    const bucket = new TokenBucket(bytesPerSecond);
    this.#buckets.set(name, bucket);
    return bucket;
  }
}

/**
 * The token buckets for the connections of one link: `own` for this link alone, `lines` for limits shared with other
 * links.
 */
export interface LinkBuckets {
  own: Buckets;
  lines: Buckets;
}

/**
 * Returns the stages that implement a link mode for one direction, in the order in which bytes pass them. As in a
 * physical network, the bandwidth limit comes before the latency.
 */
export function stagesFor(mode: LinkMode, direction: Direction, buckets: LinkBuckets): MakeStage[] {
  const { held, bandwidth, latency, slice } = shapeOf(mode, direction);
  if (held) return [holdStage];
  const slowCloseMs = slowCloseOf(mode);
  const stages: MakeStage[] = [];
  if (bandwidth !== null) {
    const { line, bytesPerSecond } = bandwidth;
    const bucket =
      line === undefined ? buckets.own.of(direction, bytesPerSecond) : buckets.lines.of(line, bytesPerSecond);
    stages.push(bandwidthStage(bucket));
  }
  if (slice !== null) stages.push(sliceStage(slice));
  if (latency !== null) stages.push(latencyStage(latency));
  if (slowCloseMs > 0) stages.push(slowCloseStage(slowCloseMs));
  return stages;
}

/** Passes every byte at once, and the end of the stream after a delay. */
function slowCloseStage(delayMs: number): MakeStage {
  return (out) => {
    let timer: NodeJS.Timeout | null = null;
    return {
      full: false,
      push: (chunk) => out.push(chunk),
      end: () => {
        timer ??= setTimeout(() => out.end(), delayMs);
      },
      takeAll: () => {
        if (timer !== null) clearTimeout(timer);
        timer = null;
        return [];
      },
    };
  };
}
