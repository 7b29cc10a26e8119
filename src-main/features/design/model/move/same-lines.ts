import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { consumerFilters, type Design } from '../document.ts';
import { withPatch } from '../edit/items.ts';
import { joined } from '../lint/fixes.ts';
import { SubjectRoutes } from '../system/routes.ts';
import type { Store, Subject } from '../system/system.ts';
import { toPattern } from '../tokens.ts';
import { chosenSubjects } from '../wiring/assets.ts';
import { boxesOf } from '../wiring/boxes.ts';
import { destinationOf } from '../wiring/destination.ts';
import type { Canvas } from '../wiring/offer.ts';
import { streamPatternsOf, withFilters } from '../wiring/patterns.ts';
import { aligned } from './follow-subjects.ts';

type Renames = ReadonlyMap<Subject, string>;

/** The name of a subject before and after the rename, as it is published or as a stream stores it. */
interface Step {
  subject: Subject;
  from: string;
  to: string;
}

/**
 * After a rename, rewrites stream subjects and consumer filters, so that they match the same planned subjects as
 * before.
 */
export function withSameLines(canvas: Canvas, design: Design, renames: Renames, isNew: boolean): Design {
  const boxes = boxesOf(canvas);
  const storesOf = (pattern: string): Store[] => [...boxes.stores.colliding(pattern)];
  const follow = (patterns: readonly string[], moves: readonly Step[], isFilter: boolean): readonly string[] => {
    const staying = moves.filter(({ from, to }) => from === to);
    const others = (pattern: string): boolean =>
      [...boxes.subjects.colliding(pattern)].some((subject) => !renames.has(subject)) ||
      staying.some(({ from }) => subjectsCollide(toPattern(from), pattern));
    const next = patterns.flatMap((pattern) => {
      const met = moves.filter(({ from, to }) => from !== to && subjectsCollide(toPattern(from), pattern));
      if (met.length === 0) return [pattern];
      const isShared = others(pattern);
      const followed = met.flatMap(({ subject, from, to }) => {
        const part = partOf(from, to, pattern);
        const exact = isFilter ? [toPattern(part)] : streamPatternsOf(design, part);
        if (
          pattern !== toPattern(from) &&
          exact.every((item) => isSubset(item, pattern)) &&
          (isShared || pattern.endsWith('>'))
        )
          return [pattern];
        const first = boxes.storeOf(subject);
        const isFree = (item: string): boolean => storesOf(item).every((other) => other === first);
        // If the pattern also matches subjects that are not renamed, keep it and add the new name beside it. Add
        // nothing if another stream captures the new name, or if the subject is new and has no publisher or subscriber.
        const { publishers = [], subscribers = [] } = subject.planned;
        if (isShared) return (!isNew || publishers.length + subscribers.length > 0) && exact.every(isFree) ? exact : [];
        const wide = wildcardFor(pattern, from, toPattern(part));
        return wide !== null && !others(wide) && isFree(wide) ? [wide] : exact;
      });
      return isShared ? [pattern, ...followed] : followed;
    });
    return [...new Set(next)].join(' ') === patterns.join(' ') ? patterns : joined([], next);
  };
  const { stores } = canvas.system;
  const streams = design.streams.map((stream, at) => {
    const store = stores[at];
    if (!store) return stream;
    const before = chosenSubjects(canvas.design, store.config);
    const moves = [...renames].flatMap(([subject, to]) =>
      boxes.storedIn(store).has(subject) ? { subject, from: subject.name, to } : [],
    );
    const subjects = follow(before, moves, false);
    const next =
      subjects === before && !store.config.subjects?.length ? stream : { ...stream, subjects: [...subjects] };
    return JSON.stringify(next) === JSON.stringify(store.config) ? store.config : next;
  });
  // Filters match the names under which a stream stores the subjects, after its mappings and transforms.
  const routes = new SubjectRoutes(
    { ...design, streams },
    streams.map((config) => ({ name: config.name, config })),
  );
  const storedMoves = (store: Store): Step[] =>
    [...boxes.storedIn(store)].map(([subject, from]) => {
      const name = renames.get(subject) ?? subject.name;
      const chain = routes.chainsOf(name).find((item) => item.stores.at(-1)?.name === store.name);
      return { subject, from, to: chain?.storedAs ?? (from === subject.name ? name : from) };
    });
  const movesIn = new Map(stores.map((store) => [store.name, store.consumers.length > 0 ? storedMoves(store) : []]));
  const consumers = canvas.design.consumers.map((consumer, at) => {
    const { filter_subject, filter_subjects } = consumer;
    const next = withFilters(
      withPatch(design.consumers[at] ?? consumer, { filter_subject, filter_subjects }),
      follow(consumerFilters(consumer), movesIn.get(consumer.stream) ?? [], true),
    );
    return JSON.stringify(next) === JSON.stringify(consumer) ? consumer : next;
  });
  return { ...design, streams, consumers };
}

/**
 * Returns the new name, with a placeholder filled in wherever `pattern` has a literal token at that placeholder's
 * position in the old name. For example, the pattern `orders.eu.>` sets `{region}` to `eu`.
 */
function partOf(before: string, after: string, pattern: string): string {
  const old = before.split('.');
  const met = subjectIntersection(toPattern(before), pattern)?.split('.') ?? [];
  return aligned(before, after)
    .map(({ text, from }) => {
      if (from === null || toPattern(old[from] ?? '') !== '*') return text;
      return met[from] === undefined || met[from] === '*' ? text : met[from];
    })
    .join('.');
}

/**
 * Adapts a `>` pattern to a subject that is renamed from `before` to `after`. For example, `orders.>` becomes `sales.>`
 * if `orders.paid` becomes `sales.paid`. The result has as many tokens as `pattern`, or fewer if `after` is shorter.
 * Returns `null` if `pattern` does not end with `.>`, if it is the old subject itself, or if the result would start
 * with a wildcard.
 */
function wildcardFor(pattern: string, before: string, after: string): string | null {
  if (!pattern.endsWith('.>') || pattern === toPattern(before)) return null;
  const tokens = after.split('.');
  const prefix = tokens.slice(0, Math.min(pattern.split('.').length, tokens.length) - 1);
  return prefix.length === 0 || prefix[0] === '*' ? null : [...prefix, '>'].join('.');
}

/**
 * After a rename, rebuilds each mapping that leads from exactly one planned subject to another, using their new names.
 */
export function withDrawnMappings(canvas: Canvas, design: Design, renames: Renames): Design {
  const mappings = design.mappings.map((mapping, at) => {
    const before = canvas.design.mappings[at];
    const [target, second] = before?.to ?? [];
    const line = canvas.system.mappings.find(
      ({ from, to }) =>
        before?.subject === toPattern(from.name) && target?.subject === destinationOf(from.name, to.name),
    );
    if (!before || !line || second) return mapping;
    if (!renames.has(line.from) && !renames.has(line.to)) return before;
    const [from, to] = [renames.get(line.from) ?? line.from.name, renames.get(line.to) ?? line.to.name];
    return {
      ...before,
      subject: toPattern(from),
      to: [{ ...target, subject: destinationOf(from, to) ?? toPattern(to) }],
    };
  });
  return { ...design, mappings };
}
