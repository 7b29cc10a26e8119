import { formatCount } from '#domain/text/count.ts';
import type { ReadLine } from '../imported-design.ts';
import { changed, type Remark } from './remark.ts';

const MAX_NAMED = 10;

/** Reports the entries that the input writes differently, and that have one name in the design. */
export function sharedNames(taken: readonly ReadLine[]): Remark[] {
  // Several lines of a role are its permissions, and not names of it.
  const all = taken.filter(({ is }) => is !== 'role');
  return [...Map.groupBy(all, ({ is, became }) => `${is} ${became}`)].flatMap(([name, lines]) => {
    const entries = [...Map.groupBy(lines, ({ found }) => found).values()].flatMap((same) => same.slice(0, 1));
    const [, second] = entries;
    if (second === undefined) return [];
    const named = entries.slice(0, MAX_NAMED).map(withPlace);
    if (entries.length > MAX_NAMED) named.push(`${formatCount(entries.length - MAX_NAMED)} more`);
    return { ...changed(`${named.join(' and ')} are one ${name} in the design.`, second.line), part: second.part };
  });
}

function withPlace({ part, line, found }: ReadLine): string {
  const place = [part, line === null ? '' : `line ${line}`].filter(Boolean).join(', ');
  return place === '' ? found : `${found} (${place})`;
}
