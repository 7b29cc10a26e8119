import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { isSubset } from '#basics/subject/subject.ts';
import { withoutOverlap } from '../match/without-overlap.ts';

/**
 * A subject pattern with the number of the group (proposed stream) that it belongs to. A negative number marks a
 * subject to avoid: it gets no stream, and no group's patterns may match it.
 */
export interface Owned {
  pattern: string;
  group: number;
}

interface Node {
  path: string;
  next: Map<string, Node>;
  /** The groups whose patterns end at this node. */
  here: Set<number>;
}

/**
 * Returns, for each group, the fewest patterns that match all its subjects and no subject of another group. For
 * example, a group that has every subject under `orders` gets `orders.>`. If several groups have subjects under
 * `orders`, those subjects are listed one by one.
 */
export function streamPatterns(owned: readonly Owned[]): Map<number, string[]> {
  const index = new PatternIndex<number>();
  const root: Node = { path: '', next: new Map(), here: new Set() };
  for (const { pattern, group } of [...owned, ...widened(owned)]) {
    index.add(pattern, group);
    let node = root;
    for (const token of pattern.split('.')) {
      let next = node.next.get(token);
      if (next === undefined) {
        next = { path: node.path === '' ? token : `${node.path}.${token}`, next: new Map(), here: new Set() };
        node.next.set(token, next);
      }
      node = next;
    }
    node.here.add(group);
  }
  const found = new Map<number, Map<string, Node | null>>();
  const take = (group: number, pattern: string, below: Node | null): void => {
    if (group < 0) return;
    const patterns = found.get(group) ?? new Map<string, Node | null>();
    found.set(group, patterns.set(pattern, below));
  };
  const visit = (node: Node): void => {
    for (const group of node.here) take(group, node.path, null);
    if (node.next.size === 0) return;
    const whole = `${node.path}.>`;
    const groups = index.colliding(whole);
    const [only = -1] = groups;
    if (groups.size === 1) take(only, whole, node);
    else for (const next of node.next.values()) visit(next);
  };
  for (const node of root.next.values()) visit(node);
  return new Map([...found].map(([group, patterns]) => [group, withoutOverlap(narrowed(patterns))]));
}

/**
 * Narrows `patterns` so that they match the subjects to keep (group 0 in `subjects`), but not the subjects to avoid (a
 * negative group). A pattern that matches no subject to avoid stays unchanged. The result matches nothing that
 * `patterns` did not match.
 */
export function narrowPatterns(patterns: readonly string[], subjects: readonly Owned[]): string[] {
  return patterns.flatMap((own) => {
    const owned = subjects.flatMap(({ pattern, group }) => {
      const met = subjectIntersection(pattern, own);
      return met === null ? [] : [{ pattern: met, group }];
    });
    if (owned.every(({ group }) => group === 0)) return [own];
    return (streamPatterns(owned).get(0) ?? []).flatMap((wide) => subjectIntersection(wide, own) ?? []);
  });
}

/**
 * Within each group, replaces overlapping patterns with one wider pattern (see `withoutOverlap`). The patterns chosen
 * for the other groups must avoid this wider pattern too.
 */
function widened(owned: readonly Owned[]): Owned[] {
  const byGroup = new Map<number, Set<string>>();
  for (const { pattern, group } of owned) {
    const patterns = byGroup.get(group);
    if (patterns === undefined) byGroup.set(group, new Set([pattern]));
    else patterns.add(pattern);
  }
  return [...byGroup].flatMap(([group, patterns]) =>
    group < 0
      ? []
      : withoutOverlap([...patterns]).flatMap((pattern) => (patterns.has(pattern) ? [] : [{ pattern, group }])),
  );
}

/** Replaces each wildcard pattern that partly overlaps with another pattern by the individual subjects below it. */
function narrowed(patterns: ReadonlyMap<string, Node | null>): string[] {
  const index = new PatternIndex<string>();
  for (const pattern of patterns.keys()) index.add(pattern, pattern);
  return [...patterns].flatMap(([pattern, below]) => {
    const isCrossed = [...index.colliding(pattern)].some(
      (item) => !isSubset(item, pattern) && !isSubset(pattern, item),
    );
    return below === null || !isCrossed ? [pattern] : endsBelow(below);
  });
}

function endsBelow(node: Node): string[] {
  return [...node.next.values()].flatMap((next) => [...(next.here.size > 0 ? [next.path] : []), ...endsBelow(next)]);
}
