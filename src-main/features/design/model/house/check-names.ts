import { isSubset } from '#basics/subject/subject.ts';
import { tokenOf } from '#basics/subject/tokens.ts';
import type { RenamedToken } from '../move/follow-subjects.ts';
import { toPattern } from '../tokens.ts';
import { differences, fits, parseForm, type Difference, type FormToken } from './form.ts';
import { formsOf, type HouseRules } from './house-rules.ts';
import { hasCase, toCase, type LetterCase } from './letter-case.ts';

export type HouseRuleId = 'house-form' | 'house-version' | 'house-case' | 'house-words';

/** How a subject breaks a house rule. */
export interface Breach {
  rule: HouseRuleId;
  /**
   * What is wrong, as the rest of a sentence that starts with the subject's name: "has client, but the word is
   * customer". Subjects with the same breach have the same text.
   */
  says: string;
  /** The subject corrected to follow the rule. `null` if no correction can be derived. */
  corrected: readonly RenamedToken[] | null;
}

const RESERVED = /^(?:\$|_INBOX(?:\.|$)|_R_(?:\.|$))/;

/**
 * Checks subjects against the house rules. The result for a subject does not depend on the rest of the design, so it
 * stays valid until the rules change.
 */
export class HouseCheck {
  readonly #rules: HouseRules;
  readonly #forms: readonly (readonly FormToken[])[];
  readonly #words: ReadonlyMap<string, string | null>;

  constructor(rules: HouseRules) {
    this.#rules = rules;
    this.#forms = formsOf(rules).map((form) => parseForm(form, rules.tokens ?? {}).tokens);
    this.#words = new Map(Object.entries(rules.words ?? {}).map(([word, other]) => [word.toLowerCase(), other]));
  }

  breachesOf(subject: string): Breach[] {
    const pattern = toPattern(subject);
    // Skip reserved subjects, such as `$JS.…` and `_INBOX.…`, and those that the rules list under `except`.
    if (RESERVED.test(subject) || (this.#rules.except ?? []).some((item) => isSubset(pattern, item))) return [];
    const tokens = subject.split('.');
    return [...tokens.flatMap((_, at) => this.#ofToken(tokens, at)), ...this.#ofForm(tokens)];
  }

  #ofToken(tokens: readonly string[], at: number): Breach[] {
    const token = tokenOf(tokens[at] ?? '');
    if (token.is !== 'literal' && token.is !== 'placeholder') return [];
    const name = token.is === 'placeholder' ? token.name : token.text;
    const shown = token.text;
    const breaches: Breach[] = [];
    const written = (next: string): string => (token.is === 'placeholder' ? `{${next}}` : next);
    const corrected = (next: string | null): Breach['corrected'] =>
      next === null ? null : tokens.map((text, from) => ({ text: from === at ? written(next) : text, from }));
    for (const part of name.matchAll(/\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})|\p{Lo}+|\p{N}+/gu)) {
      const other = this.#words.get(part[0].toLowerCase());
      if (other === undefined) continue;
      const problem = other === null ? `${shown}, a word that is not used` : `${shown}, but the word is ${other}`;
      const next =
        other === null
          ? null
          : name.slice(0, part.index) + likeFirst(other, part[0]) + name.slice(part.index + part[0].length);
      breaches.push({ rule: 'house-words', says: problem, corrected: corrected(next) });
    }
    const wanted: LetterCase | undefined = token.is === 'placeholder' ? this.#rules.placeholders : this.#rules.case;
    if (breaches.length === 0 && wanted !== undefined && !hasCase(name, wanted)) {
      breaches.push({
        rule: 'house-case',
        says: `${shown}, which is not ${wanted}`,
        corrected: corrected(toCase(name, wanted)),
      });
    }
    return breaches;
  }

  #ofForm(tokens: readonly string[]): Breach[] {
    let closest: { form: readonly FormToken[]; found: readonly Difference[] } | null = null;
    for (const form of this.#forms) {
      const found = differences(tokens, form);
      if (found.length === 0) return [];
      if (closest === null || found.length < closest.found.length) closest = { form, found };
    }
    if (closest === null) return [];
    const { form, found } = closest;
    return [movedToken(tokens, form) ?? breachOf(tokens, form, found)];
  }
}

function breachOf(tokens: readonly string[], form: readonly FormToken[], found: readonly Difference[]): Breach {
  const [first] = found;
  const whole = form.map(({ name }) => name).join('.');
  if (first === undefined || first.is === 'extra')
    return { rule: 'house-form', says: `more tokens than ${whole}`, corrected: null };
  const { name, rule } = first.form as FormToken;
  const id = name === 'version' ? 'house-version' : 'house-form';
  const text = tokens[first.at] ?? '';
  if (first.is === 'missing') {
    const value =
      name === 'version' && fits('v1', rule) ? 'v1' : rule.values?.length === 1 ? rule.values[0] : undefined;
    const next = tokens.map((token, from): RenamedToken => ({ text: token, from }));
    return {
      rule: id,
      says: `no ${name} as token ${first.at + 1}`,
      corrected: value === undefined ? null : next.toSpliced(first.at, 0, { text: value, from: null }),
    };
  }
  const near = rule.values?.find((value) => plain(value) === plain(text));
  const wanted =
    rule.values === undefined ? `no valid ${name}` : `not one of these: ${rule.values.slice(0, 8).join(', ')}`;
  return {
    rule: id,
    says: `${text} as token ${first.at + 1}, which is ${wanted}`,
    corrected:
      near === undefined ? null : tokens.map((token, from) => ({ text: from === first.at ? near : token, from })),
  };
}

/**
 * Detects a subject that has all tokens that the house rules' template (`form`) requires, but one of them in the wrong
 * position.
 */
function movedToken(tokens: readonly string[], form: readonly FormToken[]): Breach | null {
  const strict = form.filter(({ rule }) => rule.values !== undefined || rule.pattern !== undefined);
  for (const [from, text] of tokens.entries()) {
    const part = tokenOf(text).is === 'literal' ? strict.find(({ rule }) => fits(text, rule)) : undefined;
    if (part === undefined) continue;
    const others = tokens.map((token, at): RenamedToken => ({ text: token, from: at })).toSpliced(from, 1);
    for (let to = 0; to <= others.length; to += 1) {
      const next = others.toSpliced(to, 0, { text, from });
      if (
        to === from ||
        differences(
          next.map((token) => token.text),
          form,
        ).length > 0
      )
        continue;
      const rule = part.name === 'version' ? 'house-version' : 'house-form';
      return { rule, says: `its ${part.name} as token ${from + 1}, not ${to + 1}`, corrected: next };
    }
  }
  return null;
}

/** Normalizes a word for comparison: converts it to lower case, and removes separators and a final `s`. */
function plain(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, '')
    .replace(/s$/, '');
}

function likeFirst(word: string, before: string): string {
  return /^\p{Lu}/u.test(before) ? word.charAt(0).toUpperCase() + word.slice(1) : word;
}

/** The subject corrected to follow all rules, as far as corrections can be derived. `null` if it does not change. */
export function correctedName(check: HouseCheck, subject: string): RenamedToken[] | null {
  const start = subject.split('.');
  let tokens = start.map((text, from): RenamedToken => ({ text, from }));
  const seen = new Set<string>();
  for (let now = subject; !seen.has(now); now = tokens.map((token) => token.text).join('.')) {
    seen.add(now);
    const next = check.breachesOf(now).find((breach) => breach.corrected !== null)?.corrected;
    if (next == null) break;
    tokens = next.map(({ text, from }) => ({ text, from: from === null ? null : (tokens[from]?.from ?? null) }));
  }
  return tokens.map((token) => token.text).join('.') === subject ? null : tokens;
}
