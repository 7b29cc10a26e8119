import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';

/** Sorts the streams so that each comes after the origins of its mirror and its sources. */
export function originsFirst<T extends { config: StreamConfig }>(streams: readonly T[]): T[] {
  const byName = new Map(streams.map((stream) => [stream.config.name, stream]));
  const ordered = new Set<T>();
  const visit = (stream: T, below: readonly T[]): void => {
    if (ordered.has(stream) || below.includes(stream)) return;
    for (const { name } of [stream.config.mirror ?? [], stream.config.sources ?? []].flat()) {
      const origin = byName.get(name);
      if (origin !== undefined) visit(origin, [...below, stream]);
    }
    ordered.add(stream);
  };
  for (const stream of streams) visit(stream, []);
  return [...ordered];
}

/**
 * Returns how many messages to copy from the first stream, if at most `max` may be copied from all streams together.
 * Small streams are copied whole, and the large ones share the rest equally.
 */
export function shareOfFirst(counts: readonly number[], max: number): number {
  let left = max;
  for (const [at, count] of counts.toSorted((a, b) => a - b).entries()) {
    const equal = Math.floor(left / (counts.length - at));
    if (count > equal) return Math.min(counts[0] ?? 0, equal);
    left -= count;
  }
  return counts[0] ?? 0;
}
