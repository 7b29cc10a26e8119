import { consumerName, type Design } from '#features/design/model/document.ts';
import { designOf, type ReadLine } from '../imported-design.ts';
import { remark, type Remark } from './remark.ts';

/**
 * Keeps only the first stream, consumer or role of each name. A script can create one in both branches of an `if`.
 *
 * @param isForeign whether the importer has derived subjects from the streams. A Jetlab design lists its own
 */
export function withoutTwins(
  design: Design,
  lines: readonly ReadLine[],
  isForeign = true,
): { design: Design; twins: Remark[] } {
  const twins: Remark[] = [];
  const unique = <T>(is: ReadLine['is'], items: readonly T[], nameOf: (item: T) => string): T[] => {
    const entries = Map.groupBy(
      lines.filter((line) => line.is === is),
      ({ became }) => became,
    );
    return [...Map.groupBy(items, nameOf)].flatMap(([name, same]) => {
      const own = entries.get(name) ?? [];
      for (const [at, item] of same.entries()) {
        if (JSON.stringify(item) === JSON.stringify(same[0])) continue;
        const { part = '', line } = own.at(own.length === same.length ? at : -1) ?? {};
        twins.push({
          ...remark('twin', line, { name }),
          part,
        });
      }
      return same.slice(0, 1);
    });
  };
  const streams = unique('stream', design.streams, (entry) => entry.name);
  const consumers = unique(
    'consumer',
    design.consumers,
    (entry) => `${entry.stream}/${consumerName(entry) || JSON.stringify(entry)}`,
  );
  const roles = isForeign ? unique('role', design.roles, (entry) => entry.name) : design.roles;
  const kept = { ...design, streams, consumers, roles };
  if (twins.length === 0) return { design: kept, twins };
  return { design: { ...kept, subjects: isForeign ? subjectsOfKept(design, kept, lines) : design.subjects }, twins };
}

/** Returns the subjects of `all` without those that only a dropped stream or consumer has brought in. */
function subjectsOfKept(all: Design, kept: Design, lines: readonly ReadLine[]): Design['subjects'] {
  const derived = ({ streams, consumers }: Design) =>
    designOf({ name: '', streams: [...streams], consumers: [...consumers] }).subjects;
  const dropped = new Set(derived(all).map(({ subject }) => subject));
  for (const { subject } of derived(kept)) dropped.delete(subject);
  for (const { is, became } of lines) if (is === 'subject') dropped.delete(became);
  return all.subjects.filter((one) => !dropped.has(one.subject) || Object.keys(one).length > 1);
}
