import { tokensOf } from '#basics/subject/tokens.ts';
import type { PlannedSubject } from '../document.ts';

/**
 * A domain (the subjects with the same leading tokens) is split at its next token only if the parts would have at least
 * this many subjects on average.
 */
const PER_PART = 3;
/** Matches tokens that are codes and not names: `de`, `eu-west-1`, `4711`. */
const CODE = /^(?:[a-z]{2}(?:[-_].*)?|\d+)$/i;

interface Group {
  /** The number of leading words that the subjects of the group share. */
  depth: number;
  members: number[];
  isWhole: boolean;
}

/**
 * Assigns each subject to a domain: a business area, named by the subject's first literal tokens, such as `orders` or
 * `fleet.engine`. A large domain is split by its next token, unless that token only names single events or holds values
 * such as regions.
 *
 * @param max stops splitting at about this number of domains
 * @param skipsPrefix whether a first token that all subjects share, such as the name of the product, is no domain
 */
export function domainsOf(subjects: readonly PlannedSubject[], max: number, { skipsPrefix = false } = {}): string[] {
  const words = subjects.map((subject) => wordsOf(subject.subject));
  const groups = new Map<string, Group>();
  const add = (members: Iterable<number>, depth: number): void => {
    for (const at of members) {
      const name = (words[at] ?? []).slice(0, depth).join('.');
      const group = groups.get(name) ?? { depth, members: [], isWhole: false };
      groups.set(name, group);
      group.members.push(at);
    }
  };
  add(subjects.keys(), skipsPrefix && haveOnePrefix(subjects, words, max) ? 2 : 1);
  const large = Math.max(2 * PER_PART, (2 * subjects.length) / max);
  while (groups.size < max) {
    const [name, group] = [...groups]
      .filter(([, group]) => !group.isWhole && group.members.length > large)
      .reduce<[string, Group | null]>(
        (best, group) => (group[1].members.length > (best[1]?.members.length ?? 0) ? group : best),
        ['', null],
      );
    if (group === null) break;
    const { members, depth } = group;
    const parts = Map.groupBy(members, (at) => words[at]?.[depth] ?? '');
    // Count the subjects in which the word at the split is not the last word. The last word of a subject names an
    // event, so splitting by it would only separate single events.
    const deep = members.filter((at) => (words[at]?.length ?? 0) > depth + 1).length;
    const isWhole = deep < members.length * 0.8 || members.length < parts.size * PER_PART;
    if (isWhole || inAlikeParts(parts, subjects, words, depth) * 2 > members.length) group.isWhole = true;
    else {
      groups.delete(name);
      add(members, depth + 1);
    }
  }
  const found: string[] = Array.from({ length: subjects.length }, () => '');
  for (const [name, { members }] of groups) for (const at of members) found[at] = name;
  return found;
}

/** Whether all subjects begin with one word, and the second word names an area and not an event or a value. */
function haveOnePrefix(subjects: readonly PlannedSubject[], words: readonly string[][], max: number): boolean {
  if (words.some((own) => own.length < 2 || own[0] !== words[0]?.[0])) return false;
  const parts = Map.groupBy(subjects.keys(), (at) => words[at]?.[1] ?? '');
  const deep = words.filter((own) => own.length > 2).length;
  return (
    parts.size > 1 &&
    parts.size <= max &&
    deep * 2 > words.length &&
    inAlikeParts(parts, subjects, words, 1) * 2 <= words.length
  );
}

/**
 * Counts the subjects for which splitting a domain is pointless, because their token at the split is a value, such as a
 * region, and not a business area. `parts` groups the subjects by that token. A token counts as a value if it looks
 * like a code (`de`, `4711`), or if another part has the same owner and the same tokens after the split.
 */
function inAlikeParts(
  parts: ReadonlyMap<string, readonly number[]>,
  subjects: readonly PlannedSubject[],
  words: readonly string[][],
  depth: number,
): number {
  const alike = Map.groupBy(parts, ([part, members]) => {
    if (CODE.test(part)) return '';
    const below = members.map((at) => (words[at] ?? []).slice(depth + 1).join('.'));
    return [subjects[members[0] ?? 0]?.owner ?? part, ...below.toSorted()].join(' ');
  });
  return [...alike.values()]
    .filter((same) => same.length > 1)
    .flat()
    .reduce((sum, [, members]) => sum + members.length, 0);
}

/** Whether the subject belongs to a domain that `domainsOf` returned. */
export function isInDomain(subject: string, domain: string): boolean {
  return `${wordsOf(subject).join('.')}.`.startsWith(`${domain}.`);
}

/**
 * Returns the literal tokens of a subject, without version tokens such as `v1`. A subject without dots, such as
 * `order-created`, is split at its other separators.
 */
function wordsOf(subject: string): string[] {
  const words = tokensOf(subject).flatMap((token) =>
    token.is === 'literal' && !/^v\d+$/i.test(token.text) ? [token.text] : [],
  );
  return words.length === 1 && !subject.includes('.') ? subject.split(/[-_:]/) : words;
}
