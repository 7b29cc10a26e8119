import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';

/** Orders streams so that each comes after the streams that it sources. A circle of sources is cut at one place. */
export function originsFirst<T extends { config: Pick<StreamConfig, 'name' | 'sources'> }>(streams: readonly T[]): T[] {
  const byName = Map.groupBy(streams, ({ config }) => config.name);
  const visited = new Set<T>();
  const ordered: T[] = [];
  const visit = (stream: T): void => {
    if (visited.has(stream)) return;
    visited.add(stream);
    for (const { name } of stream.config.sources ?? []) for (const origin of byName.get(name) ?? []) visit(origin);
    ordered.push(stream);
  };
  for (const stream of streams) visit(stream);
  return ordered;
}
