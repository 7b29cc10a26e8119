import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { hasWildcard, subjectsCollide } from '#basics/subject/subject.ts';
import { mappingShares } from '#basics/subject/transform/mapping.ts';
import { applyTransform, parseTransform, transformImage } from '#basics/subject/transform/transform.ts';
import { formatPercent } from '#basics/text/count.ts';
import type { PlannedMapping } from '#broker/cluster/access/model/roles.ts';
import { streamSubjects, type PlannedStream } from '#features/design/model/document.ts';
import type { MappedAway } from '../reports.ts';

/**
 * Finds the stream subjects that a mapping redirects to subjects that no stream stores.
 *
 * @param mappings the mappings of the account
 */
export function mappedAway(streams: readonly PlannedStream[], mappings: readonly PlannedMapping[]): MappedAway[] {
  const stored = streams.flatMap(streamSubjects);
  const away = (subject: string, mapping: PlannedMapping): Omit<MappedAway, 'stream'>[] => {
    const part = subjectIntersection(subject, mapping.subject);
    if (part === null) return [];
    return (mappingShares(mapping) ?? []).flatMap(({ destination, share }) => {
      const { transform } = destination === null ? { transform: null } : parseTransform(mapping.subject, destination);
      if (transform === null || share === 0) return [];
      const to = (hasWildcard(part) ? null : applyTransform(transform, part)) ?? transformImage(transform);
      return stored.some((item) => subjectsCollide(item, to)) ? [] : [{ subject: part, to, share }];
    });
  };
  return streams.flatMap((stream) =>
    streamSubjects(stream).flatMap((subject) =>
      mappings.flatMap((mapping) => away(subject, mapping).map((omit) => ({ stream: stream.name, ...omit }))),
    ),
  );
}

export function mappedAwayText({ stream, subject, to, share }: MappedAway): string {
  const what = share === 100 ? 'the messages' : `${formatPercent(share)} of the messages`;
  return `A mapping of the account sends ${what} on ${subject} to ${to}, which no stream stores. ${stream} does not get them.`;
}
