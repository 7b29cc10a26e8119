/** The token at which a subject does not match a pattern. */
export interface NearMiss {
  /** Index of the pattern's token, from 0. */
  token: number;
  /**
   * - `differs`: the subject and the pattern both have a token there, and the two tokens cannot match.
   * - `missing`: the subject is shorter than the pattern.
   * - `more`: the subject is longer than the pattern.
   */
  why: 'differs' | 'missing' | 'more';
  /** How many tokens match before the mismatch. */
  agreed: number;
}

/** Finds the first token at which the subject and the pattern cannot match; `null` if some subject matches both. */
export function nearMiss(subject: string, pattern: string): NearMiss | null {
  const tokens = subject.split('.');
  const wanted = pattern.split('.');
  for (let at = 0; ; at += 1) {
    const token = tokens[at];
    const want = wanted[at];
    if (token === undefined && want === undefined) return null;
    if (token === '>' && want !== undefined) return null;
    if (want === '>' && token !== undefined) return null;
    if (token === undefined) return { token: at, why: 'missing', agreed: at };
    if (want === undefined) return { token: at, why: 'more', agreed: at };
    if (token !== want && token !== '*' && want !== '*') return { token: at, why: 'differs', agreed: at };
  }
}

/**
 * Whether a subject misses a pattern only by a small mistake: one token is misspelt, one is missing or extra at the
 * end, or letter case or separators differ. Other values of the same token (`orders.eu` and `orders.us`) do not count.
 */
export function isSlip(subject: string, pattern: string): boolean {
  if (nearMiss(subject, pattern) === null) return false;
  if (lettersOf(subject) === lettersOf(pattern)) return true;
  const tokens = subject.toLowerCase().split('.');
  const wanted = pattern.toLowerCase().split('.');
  const [a, b] = [tokens, wanted].map((all) => (all.at(-1) === '>' ? all.slice(0, -1) : all)) as [string[], string[]];
  const isOpen = a.length < tokens.length || b.length < wanted.length;
  const length = Math.min(a.length, b.length);
  if (!isOpen && Math.abs(a.length - b.length) > 1) return false;
  let slips = !isOpen && a.length !== b.length ? 1 : 0;
  let agreed = 0;
  for (let at = 0; at < length; at += 1) {
    const [token = '', other = ''] = [a[at], b[at]];
    if (token === '*' || other === '*') continue;
    if (token !== other && !isTypo(token, other)) return false;
    if (token !== other) slips += 1;
    agreed += 1;
  }
  return agreed > 0 && slips <= 1;
}

const lettersOf = (subject: string): string => subject.toLowerCase().replaceAll(/[._/-]/g, '');

/**
 * Whether two words differ by a typo: a letter added, missing or changed, two letters swapped, or one letter in place
 * of two. Short words and numbers are taken to differ on purpose.
 */
function isTypo(token: string, other: string): boolean {
  const length = Math.min(token.length, other.length);
  let start = 0;
  while (start < length && token[start] === other[start]) start += 1;
  let end = 0;
  while (end < length - start && token.at(-1 - end) === other.at(-1 - end)) end += 1;
  const [a, b] = [token, other].map((word) => word.slice(start, word.length - end)) as [string, string];
  if (length < 3 || /\d/.test(a + b)) return false;
  if (a.length + b.length === 1) return true;
  if (a.length + b.length === 3 && start > 1 && end > 0) return true;
  if (a.length === 2 && a === [...b].toReversed().join('')) return length > 3;
  return length > 4 && a.length === 1 && b.length === 1;
}
