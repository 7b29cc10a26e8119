import { consumerName, type Design } from '#features/design/model/document.ts';
import { designOf, placesIn, type ReadLine } from '../imported-design.ts';
import type { ImportSource } from '../source/source.ts';

/**
 * Returns the entries of the import's report in the order of the file. Adds an entry for each item of the design that
 * has none yet.
 */
export function allLines(design: Design, lines: readonly ReadLine[], source: ImportSource): ReadLine[] {
  const named = new Set(lines.map((line) => `${line.is} ${line.became}`));
  const add = (is: ReadLine['is'], became: string, word = became): ReadLine[] =>
    named.has(`${is} ${became}`) ? [] : [{ part: '', line: source.lineWith(word), found: word, is, became, why: [] }];
  const all = [
    ...lines,
    ...design.streams.flatMap((stream) => add('stream', stream.name)),
    ...design.consumers.flatMap((consumer) =>
      add('consumer', `${consumer.stream}/${consumerName(consumer)}`, consumerName(consumer)),
    ),
    ...design.mappings.flatMap((mapping) => add('mapping', mapping.subject)),
    ...design.roles.flatMap((role) => add('role', role.name)),
  ];
  const owners = ownersOf(design, all);
  const subjects = design.subjects
    .flatMap(({ subject }) => add('subject', subject))
    .map((entry) => ({
      ...entry,
      line: lineOfSubject(entry, owners.get(entry.became)?.line ?? null, source),
      part: owners.get(entry.became)?.part ?? '',
    }));
  const placed = all.map((entry) =>
    entry.is === 'subject' ? { ...entry, line: entry.line ?? owners.get(entry.became)?.line ?? null } : entry,
  );
  return [...placed, ...subjects].toSorted((a, b) => (a.line ?? Infinity) - (b.line ?? Infinity));
}

/** Maps each subject to the place of the first stream, mapping, role or consumer that has it. */
function ownersOf({ streams, consumers, mappings, roles }: Design, lines: readonly ReadLine[]) {
  const placeOf = placesIn(lines);
  const entries = (kind: string, name: string, own: Partial<Design>) =>
    designOf({ ...own, name }).subjects.map(({ subject }) => [subject, placeOf(kind, name)] as const);
  return new Map(
    [
      ...streams.flatMap((stream) => entries('stream', stream.name, { streams: [stream] })),
      ...mappings.flatMap((mapping) => entries('mapping', mapping.subject, { mappings: [mapping] })),
      ...roles.flatMap((role) => entries('role', role.name, { roles: [role] })),
      ...consumers.flatMap((one) => entries('consumer', `${one.stream}/${consumerName(one)}`, { consumers: [one] })),
    ].toReversed(),
  );
}

/** How many lines below its owner a subject is searched for. */
const MAX_BELOW = 30;

/**
 * Prefers a line of the subject's owner to an earlier one, which may only print it. A subject that is put together from
 * variables is nowhere in the text, and gets the line of its owner.
 */
function lineOfSubject({ line, became }: ReadLine, owner: number | null, source: ImportSource): number | null {
  if (line === null || owner === null || line >= owner) return line ?? owner;
  const below = Array.from({ length: MAX_BELOW }, (_, at) => owner + at);
  return (
    below.find((one) =>
      source
        .textOf(one)
        .split(/[\s"',=[\]]/)
        .includes(became),
    ) ?? line
  );
}
