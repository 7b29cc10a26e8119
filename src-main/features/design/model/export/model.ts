import { tokensOf } from '#basics/subject/tokens.ts';
import type { Design, Placeholder, PlannedSubject } from '../document.ts';
import { withFlows } from '../flow/with-flows.ts';
import { placeholdersByName } from '../placeholder.ts';
import { toPattern } from '../tokens.ts';

/** A planned subject, prepared for the code generators. */
export interface SubjectModel {
  planned: PlannedSubject;
  /**
   * The words that form this subject's identifier in generated code, such as `['orders', 'created']`. No other subject
   * of the design has the same list.
   */
  words: string[];
  pattern: string;
  parts: ({ literal: string } | { parameter: Parameter })[];
  parameters: Parameter[];
}

export interface Parameter {
  words: string[];
  placeholder: Placeholder | null;
  /** Whether the parameter stands for a final `>`, so that its value is the rest of the subject, including dots. */
  isTail: boolean;
}

export function subjectModels(design: Design): SubjectModel[] {
  const placeholders = placeholdersByName(design.placeholders);
  const taken = new Set<string>();
  return withFlows(design).subjects.map((planned) => {
    const parameters: Parameter[] = [];
    const names = new Set<string>();
    const parts = tokensOf(planned.subject).map((token): SubjectModel['parts'][number] => {
      if (token.is === 'literal') return { literal: token.text };
      const base = token.is === 'placeholder' ? wordsOf(token.name) : token.is === 'tail' ? ['rest'] : ['token'];
      const parameter: Parameter = {
        words: unique(base.length > 0 ? base : ['value'], names),
        placeholder: token.is === 'placeholder' ? (placeholders.get(token.name) ?? null) : null,
        isTail: token.is === 'tail',
      };
      parameters.push(parameter);
      return { parameter };
    });
    const literals = parts.flatMap((part) => ('literal' in part ? wordsOf(part.literal) : []));
    const all = parts.flatMap((part) => ('literal' in part ? wordsOf(part.literal) : part.parameter.words));
    const short = literals.length > 0 ? literals : all;
    const words = unique(
      taken.has(short.join(' ')) && all.length > 0 ? all : short.length > 0 ? short : ['subject'],
      taken,
    );
    return { planned, words, pattern: toPattern(planned.subject), parts, parameters };
  });
}

/** The possible values of a parameter, if they are listed. */
export function valuesOf({ placeholder }: Parameter): readonly string[] | null {
  return placeholder?.type === 'enum' && placeholder.values !== undefined && placeholder.values.length > 0
    ? placeholder.values
    : null;
}

/**
 * Splits a name into words for identifiers: `orderId` -> order id. Keeps only letters and digits, with no digit at the
 * beginning.
 */
export function wordsOf(text: string): string[] {
  const words = text
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .split(/[^A-Za-z0-9]+/)
    .filter((word) => word !== '')
    .map((word) => word.toLowerCase());
  return words[0] !== undefined && /^\d/.test(words[0]) ? ['n', ...words] : words;
}

export const camel = (words: readonly string[]): string =>
  words.map((word, at) => (at === 0 ? word : capital(word))).join('');
export const pascal = (words: readonly string[]): string => words.map(capital).join('');
export const snake = (words: readonly string[]): string => words.join('_');
export const screaming = (words: readonly string[]): string => words.join('_').toUpperCase();

/** Returns a string literal for C-like languages: a JSON string in which all non-ASCII characters are escaped. */
export function literal(text: string): string {
  return JSON.stringify(text).replace(
    /[\u007f-\uffff]/g,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/**
 * Returns a string literal for Go and Python. Those languages do not accept escaped surrogate pairs, so whole code
 * points are escaped.
 */
export function codePointLiteral(text: string): string {
  return JSON.stringify(text.toWellFormed()).replace(/[^ -~]/gu, (letter) => {
    const hex = (letter.codePointAt(0) ?? 0).toString(16);
    return hex.length > 4 ? `\\U${hex.padStart(8, '0')}` : `\\u${hex.padStart(4, '0')}`;
  });
}

/**
 * Makes a text safe for a comment in generated code: removes line breaks, comment terminators, and control characters,
 * which compilers refuse.
 */
export function comment(text: string): string {
  return text
    .replace(/[\s\p{Cc}\p{Bidi_Control}]+/gu, ' ')
    .replace(/\*\//g, '* /')
    .trim();
}

function capital(word: string): string {
  return word.slice(0, 1).toUpperCase() + word.slice(1);
}

function unique(words: string[], taken: Set<string>): string[] {
  let next = words;
  for (let n = 2; taken.has(next.join(' ')); n += 1) next = [...words, String(n)];
  taken.add(next.join(' '));
  return next;
}
