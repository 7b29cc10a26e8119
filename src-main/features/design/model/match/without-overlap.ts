import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { isSubset } from '#basics/subject/subject.ts';

/**
 * Removes the patterns that other patterns cover, and merges two that partly overlap into a wider one. The server
 * refuses overlapping patterns, both in one stream and in the filters of one consumer.
 */
export function withoutOverlap(patterns: readonly string[]): string[] {
  let now = new Set(patterns);
  for (;;) {
    const index = new PatternIndex<string>();
    for (const item of now) index.add(item, item);
    const crossing = new Map<string, string>();
    const kept: string[] = [];
    for (const item of now) {
      const others = [...index.colliding(item)].filter((other) => other !== item);
      if (others.some((other) => isSubset(item, other))) continue;
      kept.push(item);
      const other = others.find((two) => !isSubset(two, item));
      if (other !== undefined) crossing.set(item, other);
    }
    const [first] = crossing;
    if (first === undefined) return kept;
    now = new Set(kept.map((item) => (first.includes(item) ? general(...first) : item)));
  }
}

/**
 * Merges two patterns into one that matches every subject of `a` and every subject of `b`: `a.*.c` and `a.b.*` give
 * `a.*.*`.
 */
function general(a: string, b: string): string {
  const [left, right] = [a.split('.'), b.split('.')];
  const tokens: string[] = [];
  for (let at = 0; at < Math.max(left.length, right.length); at += 1) {
    const [one, two] = [left[at], right[at]];
    if (one === undefined || two === undefined || one === '>' || two === '>') return [...tokens, '>'].join('.');
    tokens.push(one === two ? one : '*');
  }
  return tokens.join('.');
}
