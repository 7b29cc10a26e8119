import type { ReadLine } from '../imported-design.ts';
import { remark, type Remark } from './remark.ts';

/** Reports the entries that the input writes differently, and that have one name in the design. */
export function sharedNames(taken: readonly ReadLine[]): Remark[] {
  // Several lines of a role are its permissions, and not names of it.
  const all = taken.filter(({ is }) => is !== 'role');
  return [...Map.groupBy(all, ({ is, became }) => `${is} ${became}`)].flatMap(([item, lines]) => {
    const entries = [...Map.groupBy(lines, ({ found }) => found).values()].flatMap((same) => same.slice(0, 1));
    const [, second] = entries;
    const places = entries.map(({ part, line, found }) => ({ part, line, name: found }));
    return second === undefined ? [] : { ...remark('shared-name', second.line, { item }), part: second.part, places };
  });
}
