import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatCount, formatFew } from '#basics/text/count.ts';

/** A stream of the same account that mirrors or sources another one. */
export interface Copier {
  name: string;
  isMirror: boolean;
  /** `null` if no server has reported it. */
  lastSeq: number | null;
}

export interface Listed {
  config: StreamConfig;
  state: { last_seq: number } | null;
}

export function copiersOf(origin: string, streams: readonly Listed[]): Copier[] {
  const isOrigin = (from: StreamConfig['mirror']): boolean => from?.name === origin && !from.external;
  return streams
    .filter(({ config: { name, mirror, sources } }) => name !== origin && (isOrigin(mirror) || sources?.some(isOrigin)))
    .map(({ config, state }) => ({
      name: config.name,
      isMirror: isOrigin(config.mirror),
      lastSeq: state?.last_seq ?? null,
    }));
}

export function describeAfterDeletion(origin: string, copiers: readonly Copier[]): string[] {
  if (copiers.length === 0) return [];
  const names = formatFew(copiers.map(({ name, isMirror }) => `${name} (${isMirror ? 'a mirror' : 'by a source'})`));
  return [
    `${origin} is copied by ${names}. A copy keeps what it has, but can skip or repeat messages of a new or restored ${origin}.`,
  ];
}

/** A mirror goes on after its own last sequence. A source takes the restored stream for a new one, and starts again. */
export function describeAfterRestore(origin: string, restoredSeq: number, copiers: readonly Copier[]): string[] {
  return copiers.flatMap(({ name, isMirror, lastSeq }) => {
    if (lastSeq === 0) return [];
    if (!isMirror)
      return `${name} has ${origin} as a source. After the restore it can store the old messages a second time, or skip new ones.`;
    if (lastSeq !== null && lastSeq <= restoredSeq) return [];
    const upTo = lastSeq === null ? 'its own last sequence' : `sequence ${formatCount(lastSeq)}`;
    return `${origin} goes back to sequence ${formatCount(restoredSeq)}, so its mirror ${name} will skip all new messages up to ${upTo}. Create ${name} again afterwards.`;
  });
}
