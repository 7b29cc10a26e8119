import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { checkSubject, describeSubjectProblem, isSubset, subjectsCollide } from '#basics/subject/subject.ts';

/**
 * A rename of subjects, such as `orders.*` to `shop.order.*`. Both names have the same wildcards, in the same order.
 */
export interface Renaming {
  from: string;
  to: string;
}

const RESERVED = /^(?:\$|_INBOX(?:\.|$)|_R_(?:\.|$))/;

/** Returns a sentence that explains why the rename is impossible on any cluster, or `null` if it is valid. */
export function checkRenaming({ from, to }: Renaming): string | null {
  for (const subject of [from, to]) {
    const [problem] = checkSubject(subject);
    if (problem) return `${subject || 'The name'} is not a subject. ${describeSubjectProblem(problem)}`;
    if (RESERVED.test(subject)) return `${subject} belongs to the servers and their clients.`;
  }
  if (wildcardsOf(from).join() !== wildcardsOf(to).join()) {
    return `${from} and ${to} need the same wildcards in the same order.`;
  }
  if (['*', '>'].includes(from.split('.')[0] ?? '')) return 'The old name needs a first token without a wildcard.';
  // Refuse an old and a new name that overlap, because the servers would rename an already renamed message again.
  return subjectsCollide(from, to) ? `A subject could match both ${from} and ${to}.` : null;
}

/**
 * Returns the part of a pattern that the old name matches, under its new name. For a rename of `orders.>` to
 * `shop.order.>`, `orders.*.paid` gives `shop.order.*.paid`. `null` if the pattern matches no old name.
 */
export function renamedPart(pattern: string, { from, to }: Renaming): string | null {
  const part = subjectIntersection(pattern, from);
  if (part === null) return null;
  const tokens = part.split('.');
  const caught = from.split('.').flatMap((token, at) => {
    if (token === '>') return [tokens.slice(at).join('.')];
    return token === '*' ? [tokens[at] ?? ''] : [];
  });
  return to
    .split('.')
    .map((token) => (token === '*' || token === '>' ? (caught.shift() ?? '') : token))
    .join('.');
}

/** The new name as the destination of a mapping or a transform: `shop.order.{{wildcard(1)}}`. */
export function destinationOf(to: string): string {
  let at = 0;
  return to
    .split('.')
    .map((token) => (token === '*' ? `{{wildcard(${(at += 1)})}}` : token))
    .join('.');
}

/**
 * Returns the patterns, plus the renamed form of each pattern that the rename affects. If any renamed form is added,
 * patterns that another pattern covers are dropped.
 */
export function withNewNames(patterns: readonly string[], renaming: Renaming): string[] {
  if (!patterns.some((pattern) => needsOldName(pattern, renaming))) return [...patterns];
  const all = patterns.flatMap((pattern) => [pattern, renamedPart(pattern, renaming) ?? pattern]);
  return [...new Set(all)].filter((item) => !all.some((other) => other !== item && isSubset(item, other)));
}

/** The patterns without those that only match old names. */
export function withoutOldNames(patterns: readonly string[], { from }: Renaming): string[] {
  return patterns.filter((pattern) => !isSubset(pattern, from));
}

/**
 * Whether the pattern of a subscription, filter or permission depends on the old name: it matches subjects before the
 * rename, but would not match the same subjects after it.
 */
export function needsOldName(pattern: string, renaming: Renaming): boolean {
  const next = renamedPart(pattern, renaming);
  return next !== null && !isSubset(next, pattern);
}

function wildcardsOf(subject: string): string[] {
  return subject.split('.').filter((token) => token === '*' || token === '>');
}
