import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import type { ExistingStream } from './context.ts';

/**
 * Finds a cycle of mirrors and sources that begins with this stream, and returns the names in it; `null` if there is
 * none. Uses a breadth-first search and compares filters with subjects, like the server (`checkStreamCfg`).
 */
export function findCycle(config: StreamConfig, existing: readonly ExistingStream[]): string[] | null {
  const toVisit: { config: StreamConfig; path: string[] }[] = [{ config, path: [config.name] }];
  const visited = new Set<string>();
  for (let at = toVisit.shift(); at !== undefined; at = toVisit.shift()) {
    visited.add(at.config.name);
    for (const source of at.config.sources ?? []) {
      if (source.external != null) continue;
      const path = [...at.path, source.name];
      if (visited.has(source.name)) {
        if (overlaps(at.config.subjects ?? [], source.filter_subject ?? '')) return path;
        continue;
      }
      const next = existing.find((stream) => stream.name === source.name)?.config;
      if (next !== undefined) toVisit.push({ config: next, path: path });
    }
    const { mirror } = at.config;
    if (mirror == null || mirror.external != null) continue;
    const path = [...at.path, mirror.name];
    if (visited.has(mirror.name)) return path;
    const next = existing.find((stream) => stream.name === mirror.name)?.config;
    if (next !== undefined) toVisit.push({ config: next, path: path });
  }
  return null;
}

function overlaps(subjects: readonly string[], filter: string): boolean {
  return filter === '' || subjects.some((subject) => subjectsCollide(subject, filter));
}
