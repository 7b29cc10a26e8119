import { checkSubject } from './subject.ts';

/**
 * The subjects that match both patterns, as one pattern: `orders.*` and `*.new` give `orders.new`, `a.>` and `*.b.c`
 * give `a.b.c`. `null` if no subject matches both.
 */
export function subjectIntersection(a: string, b: string): string | null {
  if (checkSubject(a).length > 0 || checkSubject(b).length > 0) return null;
  const left = a.split('.');
  const right = b.split('.');
  const met: string[] = [];
  for (let i = 0; ; i += 1) {
    const [one, two] = [left[i], right[i]];
    if (one === undefined && two === undefined) return met.join('.');
    if (one === undefined || two === undefined) return null;
    if (one === '>' && i === left.length - 1) return [...met, ...right.slice(i)].join('.');
    if (two === '>' && i === right.length - 1) return [...met, ...left.slice(i)].join('.');
    if (one !== '*' && two !== '*' && one !== two) return null;
    met.push(one === '*' ? two : one);
  }
}
