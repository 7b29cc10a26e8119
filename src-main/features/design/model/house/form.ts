import { tokenOf } from '#basics/subject/tokens.ts';
import { patternAccepts } from '#features/message/model/token-pattern.ts';
import type { TokenRule } from './token-rule.ts';

/** One token of a form, which is the template that subjects must follow, such as `domain.version.entity.event`. */
export interface FormToken {
  name: string;
  rule: TokenRule;
  isOptional: boolean;
  repeats: boolean;
}

/** The built-in rule for a version token (v1, v2 …), which the rules file need not define. */
const VERSION: TokenRule = { is: 'word', pattern: 'v[0-9]+' };

/** Parses a form such as `domain.version.entity.id?.event`. `fault` explains why a text is not a valid form. */
export function parseForm(
  form: string,
  rules: Readonly<Record<string, TokenRule>>,
): { tokens: FormToken[]; fault: string | null } {
  const tokens: FormToken[] = [];
  for (const text of form.split('.')) {
    const [, name, count = ''] = /^([A-Za-z][\w-]*)([?*+]?)$/.exec(text) ?? [];
    if (name === undefined) return { tokens: [], fault: `“${text}” must be a name, perhaps with ?, * or + behind it` };
    const rule = Object.hasOwn(rules, name) ? (rules[name] ?? {}) : name === 'version' ? VERSION : {};
    tokens.push({ name, rule, isOptional: count === '?' || count === '*', repeats: count === '*' || count === '+' });
  }
  return { tokens, fault: null };
}

/** Whether a token of a subject satisfies the rule that the template has for its position. */
export function fits(text: string, { is = 'any', values, pattern }: TokenRule): boolean {
  const token = tokenOf(text);
  if (is === 'word' && token.is !== 'literal') return false;
  if (is === 'placeholder' && token.is !== 'placeholder') return false;
  // The values and pattern of the rule apply only to literals, not to placeholders.
  if (token.is !== 'literal') return true;
  return (values?.includes(text) ?? true) && (pattern === undefined || patternAccepts(pattern, text) !== false);
}

/**
 * One difference between a subject and the template that it must follow: a wrong, extra or missing token. `at` is an
 * index into the subject's tokens.
 */
export type Difference =
  | { is: 'wrong' | 'extra'; at: number; form: FormToken | null }
  | { is: 'missing'; at: number; form: FormToken };

/**
 * The edit cost of a wrong token when a subject is compared with a template. A missing or extra token costs 1. So
 * against `domain.version.entity.event`, `orders.item.{id}` is reported as lacking its version, not as having a wrong
 * token.
 */
const WRONG = 1.5;

/**
 * Returns the shortest list of differences between a subject and a form. Positions are indexes of the subject's tokens.
 */
export function differences(tokens: readonly string[], form: readonly FormToken[]): Difference[] {
  // `best[i][j]` is the cheapest way to match the tokens from index i with the form from index j.
  const best: { count: number; first: Difference | null; next: [number, number] | null }[][] = [];
  for (let i = tokens.length; i >= 0; i -= 1) {
    const row: (typeof best)[number] = [];
    best[i] = row;
    for (let j = form.length; j >= 0; j -= 1) {
      const candidates: { cost: number; first: Difference | null; next: [number, number] }[] = [];
      const text = tokens[i];
      const part = form[j];
      if (part !== undefined) {
        if (text !== undefined) {
          const isFit = fits(text, part.rule);
          const first: Difference | null = isFit ? null : { is: 'wrong', at: i, form: part };
          candidates.push({ cost: isFit ? 0 : WRONG, first, next: [i + 1, j + 1] });
          if (part.repeats && isFit) candidates.push({ cost: 0, first: null, next: [i + 1, j] });
        }
        const missing: Difference = { is: 'missing', at: i, form: part };
        candidates.push({ cost: part.isOptional ? 0 : 1, first: part.isOptional ? null : missing, next: [i, j + 1] });
      }
      if (text !== undefined) candidates.push({ cost: 1, first: { is: 'extra', at: i, form: null }, next: [i + 1, j] });
      let chosen: (typeof row)[number] = { count: 0, first: null, next: null };
      let min = Infinity;
      for (const { cost, first, next } of candidates) {
        const count = cost + ((next[0] === i ? row : best[next[0]])?.[next[1]]?.count ?? 0);
        if (count < min) {
          min = count;
          chosen = { count, first, next };
        }
      }
      row[j] = chosen;
    }
  }
  const found: Difference[] = [];
  for (let at: [number, number] | null = [0, 0]; at !== null;) {
    const step: (typeof best)[number][number] | undefined = best[at[0]]?.[at[1]];
    if (step?.first) found.push(step.first);
    at = step?.next ?? null;
  }
  return found;
}
