/**
 * A way in which a subject breaks the rules of nats-server (server/sublist.go). The rules: dots separate the tokens.
 * `*` matches exactly one token, and `>` one or more at the end. A wildcard must be a whole token: `a.b*` is a literal
 * subject.
 */
export interface SubjectProblem {
  /**
   * - `empty`: the subject is empty.
   * - `empty-token`: there is nothing before, after or between two dots.
   * - `whitespace`: space, tab, line feed, form feed or carriage return.
   * - `nul`: the character U+0000.
   * - `tail-not-last`: a `>` with tokens after it.
   */
  rule: 'empty' | 'empty-token' | 'whitespace' | 'nul' | 'tail-not-last';
  /** Index of the token, from 0. */
  token: number;
}

const ONE = '*';
const TAIL = '>';
const WHITESPACE = /[\t\n\f\r ]/;

/**
 * Returns the subject's problems, in the order of its tokens. Returns none if nats-server accepts the subject (the
 * server's isValidSubject).
 */
export function checkSubject(subject: string): SubjectProblem[] {
  if (subject === '') return [{ rule: 'empty', token: 0 }];
  const tokens = subject.split('.');
  return tokens.flatMap((text, token): SubjectProblem[] => {
    if (text === '') return [{ rule: 'empty-token', token }];
    if (text === TAIL && token < tokens.length - 1) return [{ rule: 'tail-not-last', token }];
    const problems: SubjectProblem[] = [];
    if (WHITESPACE.test(text)) problems.push({ rule: 'whitespace', token });
    if (text.includes('\0')) problems.push({ rule: 'nul', token });
    return problems;
  });
}

/** Describes a problem in one sentence for a form: "Token 2 is empty." In this text, tokens count from 1. */
export function describeSubjectProblem(problem: SubjectProblem): string {
  const token = `Token ${problem.token + 1}`;
  switch (problem.rule) {
    case 'empty':
      return 'A subject needs at least one token.';
    case 'empty-token':
      return `${token} is empty. Remove one of the dots, or write a token.`;
    case 'whitespace':
      return `${token} contains a space, a tab or a line break.`;
    case 'nul':
      return `${token} contains the character NUL.`;
    case 'tail-not-last':
      return `${token} is > and must be the last token.`;
  }
}

/** `true` if the subject has a wildcard, so you cannot publish to it. */
export function hasWildcard(subject: string): boolean {
  return isPattern(subject.split('.'));
}

/**
 * Finds a token that contains a wildcard character but is not a wildcard, such as `orders*`, and so matches only
 * itself. `null` if there is none.
 */
export function halfWildcard(subject: string): string | null {
  return subject.split('.').find((token) => token.length > 1 && /[*>]/.test(token)) ?? null;
}

/** Whether a subscription to the pattern receives a message on the literal subject (matchLiteral). */
export function subjectMatches(literal: string, pattern: string): boolean {
  const tokens = literal.split('.');
  const wanted = pattern.split('.');
  for (const [i, want] of wanted.entries()) {
    const token = tokens[i];
    if (token === undefined) return false;
    if (want === TAIL && i === wanted.length - 1) return true;
    if (want !== ONE && want !== token) return false;
  }
  return tokens.length === wanted.length;
}

/** Whether a consumer or a copy with these filters takes the literal subject. Without filters, it takes all. */
export function matchesFilters(literal: string, filters: readonly string[]): boolean {
  return filters.length === 0 || filters.some((filter) => subjectMatches(literal, filter));
}

/**
 * Whether some literal subject matches both patterns (the server's SubjectsCollide). The server refuses such a pair as
 * subjects of streams, with 10065. This copies a quirk of the server: if both have wildcards, any token that begins
 * with `*` or `>` counts as a wildcard, so `*x.*` and `a.*` collide although no subject matches both.
 */
export function subjectsCollide(a: string, b: string): boolean {
  if (a === b) return true;
  // Return early if the first letters differ, which saves splitting most pairs of subjects in a large design.
  if (a[0] !== b[0] && !/^[*>]/.test(a) && !/^[*>]/.test(b)) return false;
  const tokensA = a.split('.');
  const tokensB = b.split('.');
  const patternA = isPattern(tokensA);
  const patternB = isPattern(tokensB);
  if (!patternA && !patternB) return false;
  if (!patternA) return isSubsetOf(tokensA, tokensB);
  if (!patternB) return isSubsetOf(tokensB, tokensA);

  const [short, long] = tokensA.length <= tokensB.length ? [tokensA, tokensB] : [tokensB, tokensA];
  if (short.length < long.length && !short.includes(TAIL)) return false;
  return short.every((token, i) => couldMatch(token, long[i] ?? ''));
}

/**
 * Whether every subject that matches `subject` also matches `of` (SubjectIsSubsetMatch): `orders.eu` and `orders.*` are
 * subsets of `orders.>`. Both may have wildcards.
 */
export function isSubset(subject: string, of: string): boolean {
  return isSubsetOf(subject.split('.'), of.split('.'));
}

function isSubsetOf(tokens: readonly string[], of: readonly string[]): boolean {
  for (const [i, want] of of.entries()) {
    const token = tokens[i];
    if (token === undefined || want === '') return false;
    if (want === TAIL) return true;
    if (token === '' || token === TAIL) return false;
    if (token === ONE) {
      if (want !== ONE) return false;
      continue;
    }
    // Like the server, treat any token of `of` that begins with `*` as a wildcard: `*x` matches any literal token.
    if (want !== token && !want.startsWith(ONE)) return false;
  }
  return tokens.length === of.length;
}

function isPattern(tokens: readonly string[]): boolean {
  return tokens.includes(ONE) || tokens.includes(TAIL);
}

function couldMatch(a: string, b: string): boolean {
  if (a === '' || b === '') return false;
  return a === b || startsWild(a) || startsWild(b);
}

function startsWild(token: string): boolean {
  return token.startsWith(ONE) || token.startsWith(TAIL);
}
