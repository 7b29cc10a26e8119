import { consumerName, type Design } from '../document.ts';
import type { ReadLine } from './imported-design.ts';
import { leftOut, type Remark } from './remark.ts';

/**
 * Reports the fields that `other` loses when it is merged into `design`. A merge keeps the first item of each name, so
 * the values of a later one are lost.
 *
 * @param origin what `design` was read from
 */
export function conflictsOf(design: Design, other: Design, origin: 'file' | 'part of the page'): Remark[] {
  const first = itemsOf(design);
  return [...itemsOf(other)].flatMap(([name, item]) => {
    const kept = first.get(name);
    if (kept === undefined) return [];
    // For a subject, compare only the fields that the later item sets. For other items compare all fields, because a
    // missing field means its default.
    const keys = Object.keys(name.startsWith('subject ') ? item : { ...item, ...kept });
    const lost = keys.filter((key) => JSON.stringify(item[key]) !== JSON.stringify(kept[key]));
    if (lost.length === 0) return [];
    return [
      leftOut(`Another ${origin} has the ${name} too, and the design has that one. They differ in ${lost.join(', ')}.`),
    ];
  });
}

/**
 * Keeps only the first stream or consumer of each name. A script can create the same one in both branches of an `if`.
 */
export function withoutTwins(design: Design, lines: readonly ReadLine[]): { design: Design; twins: Remark[] } {
  const twins = new Set<string>();
  const unique = <T>(items: readonly T[], nameOf: (item: T) => string): T[] => {
    const known = new Map<string, T>();
    for (const item of items) {
      const first = known.get(nameOf(item));
      if (first === undefined) known.set(nameOf(item), item);
      else if (JSON.stringify(first) !== JSON.stringify(item)) twins.add(nameOf(item));
    }
    return [...known.values()];
  };
  const streams = unique(design.streams, (entry) => entry.name);
  const consumers = unique(
    design.consumers,
    (entry) => `${entry.stream}/${consumerName(entry) || JSON.stringify(entry)}`,
  );
  const reported = [...twins].map((name) =>
    leftOut(
      `The file has ${name} more than once, and the design has the first one.`,
      lines.findLast(({ is, became }) => became === name && is !== 'subject')?.line,
    ),
  );
  return { design: { ...design, streams, consumers }, twins: reported };
}

/** The items of a design by their kind and name, such as `stream ORDERS`. */
function itemsOf(design: Design): Map<string, Record<string, unknown>> {
  const named = <T extends object>(kind: string, items: readonly T[], nameOf: (item: T) => string) =>
    items.map((item) => [`${kind} ${nameOf(item)}`, item as Record<string, unknown>] as const);
  return new Map([
    ...named('subject', design.subjects, ({ subject }) => subject),
    ...named('placeholder', design.placeholders, ({ name }) => name),
    ...named('schema', design.schemas, ({ name }) => name),
    ...named('stream', design.streams, ({ name }) => name),
    ...named('consumer', design.consumers, (consumer) => `${consumer.stream}/${consumerName(consumer)}`),
    ...named('mapping', design.mappings, ({ subject, account }) => (account ? `${subject} of ${account}` : subject)),
    ...named('role', design.roles, ({ name }) => name),
    ...named('account', design.accounts ?? [], ({ name }) => name),
  ]);
}
