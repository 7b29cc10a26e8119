import { z } from 'zod';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatFew } from '#basics/text/count.ts';
import { filtersOfCopy, renamesSubjects } from '#features/stream/model/copy-facts.ts';
import { advice } from './format.ts';
import { COPY_DELETION } from './risks.ts';
import type { Cause } from './rule.ts';

/** A mirror that answers direct gets in place of its origin. A partial one lacks or renames some of its messages. */
export const DirectMirror = z.object({ name: z.string(), isPartial: z.boolean() });
export type DirectMirror = z.infer<typeof DirectMirror>;

/** Returns those of an account's streams that answer the direct gets of its stream `origin`. */
export function directMirrorsOf(origin: StreamConfig, streams: readonly StreamConfig[]): DirectMirror[] {
  return streams.flatMap((config) => {
    const { name, mirror, mirror_direct: isDirect } = config;
    if (!isDirect || mirror?.name !== origin.name || mirror.external?.api) return [];
    const startsLate = (mirror.opt_start_seq ?? 0) > 1 || Boolean(mirror.opt_start_time);
    const keepsLess = LIMITS.some((limit) => sizeOf(config[limit]) < sizeOf(origin[limit]));
    return { name, isPartial: startsLate || keepsLess || filtersOfCopy(mirror).length > 0 || renamesSubjects(mirror) };
  });
}

/** The limits that can delete the last message of a subject. */
const LIMITS = ['max_msgs', 'max_bytes', 'max_age'] as const;

const sizeOf = (limit = 0): number => (limit > 0 ? limit : Infinity);

/** Says what such mirrors mean for the clients of their origin; `null` if there is none. */
export function describeDirectMirrors(who: string, mirrors: readonly DirectMirror[]): Cause | null {
  if (mirrors.length === 0) return null;
  const namesOf = (some: readonly DirectMirror[]): string => formatFew(some.map(({ name }) => name));
  const partial = mirrors.filter(({ isPartial }) => isPartial);
  return {
    severity: partial.length === 0 ? 'info' : 'warning',
    cause: `${who} shares its direct gets with ${namesOf(mirrors)} (mirror_direct).`,
    evidence:
      partial.length === 0
        ? []
        : [{ label: 'With a filter, transform, start or lower limit', value: namesOf(partial) }],
    effect: 'A get that a mirror answers misses what the mirror lacks, and can return what the origin has removed.',
    ways: [advice(`If gets are wrong, replace the mirror by a stream with a source. ${COPY_DELETION}`)],
  };
}
