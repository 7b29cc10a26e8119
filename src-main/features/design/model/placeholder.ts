import { seededRandom } from '#basics/seeded-random.ts';
import { checkSubject } from '#basics/subject/subject.ts';
import { tokensOf } from '#basics/subject/tokens.ts';
import { patternSample } from '#features/message/model/pattern-sample.ts';
import { patternAccepts } from '#features/message/model/token-pattern.ts';
import type { Placeholder } from './document.ts';

const FORMS: Partial<Record<Placeholder['type'], RegExp>> = {
  slug: /^[a-z0-9]+(?:-[a-z0-9]+)*$/,
  integer: /^-?(?:0|[1-9]\d*)$/,
  uuid: /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i,
  date: /^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])$/,
};

/** Whether the token is a possible value of the placeholder. If its `pattern` is not valid, every token is possible. */
export function placeholderAccepts(placeholder: Placeholder, token: string): boolean {
  if (checkSubject(token).length > 0 || token.includes('.') || token === '*' || token === '>') return false;
  if (placeholder.type === 'enum') return placeholder.values?.includes(token) ?? true;
  if (placeholder.type === 'pattern') {
    return placeholder.pattern === undefined || (patternAccepts(placeholder.pattern, token) ?? true);
  }
  if (!(FORMS[placeholder.type]?.test(token) ?? true)) return false;
  if (placeholder.type !== 'integer') return true;
  const value = Number(token);
  return value >= (placeholder.min ?? -Infinity) && value <= (placeholder.max ?? Infinity);
}

/**
 * Returns how many different values the placeholder has: its `distinct`, or else the size of its enum or integer range.
 * `null` if unknown.
 */
export function distinctOf(placeholder: Placeholder): number | null {
  if (placeholder.distinct !== undefined) return placeholder.distinct;
  if (placeholder.type === 'enum') return placeholder.values?.length ?? null;
  if (placeholder.type === 'integer' && placeholder.min !== undefined && placeholder.max !== undefined) {
    return Math.max(0, placeholder.max - placeholder.min + 1);
  }
  return null;
}

/**
 * A value of the placeholder: one of its examples, or a generated one. The same seed gives the same value. It is always
 * a valid token.
 */
export function sampleValue(placeholder: Placeholder, seed: number): string {
  const given = [...(placeholder.type === 'enum' ? (placeholder.values ?? []) : []), ...(placeholder.examples ?? [])];
  const usable = given.filter((value) => placeholderAccepts(placeholder, value));
  if (usable.length > 0 && (placeholder.type === 'enum' || seed < usable.length)) {
    return usable[seed % usable.length] ?? 'value';
  }
  return madeUp(placeholder, seed, usable);
}

/** The subject with a value for each placeholder. `*` and `>` become one generated token. */
export function sampleSubject(subject: string, placeholders: ReadonlyMap<string, Placeholder>, seed = 0): string {
  return tokensOf(subject)
    .map((token, at) => {
      if (token.is === 'literal') return token.text;
      if (token.is !== 'placeholder') return hex(seed + at, 6);
      const placeholder = placeholders.get(token.name);
      return placeholder === undefined ? hex(seed + at, 6) : sampleValue(placeholder, seed);
    })
    .join('.');
}

export function placeholdersByName(placeholders: readonly Placeholder[]): Map<string, Placeholder> {
  return new Map(placeholders.map((placeholder) => [placeholder.name, placeholder]));
}

function madeUp(placeholder: Placeholder, seed: number, usable: readonly string[]): string {
  const within = placeholder.distinct === undefined ? seed : seed % Math.max(1, Math.floor(placeholder.distinct));
  switch (placeholder.type) {
    case 'integer': {
      const min = placeholder.min ?? 0;
      const span = (placeholder.max ?? min + 9_999_999) - min + 1;
      return String(min + (span > 0 ? within % span : 0));
    }
    case 'uuid': {
      const digits = hex(within, 32);
      const variant = '89ab'[within % 4] ?? '8';
      return `${digits.slice(0, 8)}-${digits.slice(8, 12)}-4${digits.slice(13, 16)}-${variant}${digits.slice(17, 20)}-${digits.slice(20, 32)}`;
    }
    case 'date':
      return new Date(Date.UTC(2026, 0, 1 + (within % 3_650))).toISOString().slice(0, 10);
    case 'pattern': {
      const made = placeholder.pattern === undefined ? null : patternSample(placeholder.pattern, seeded(within));
      if (made !== null && placeholderAccepts(placeholder, made)) return made;
      return usable[seed % Math.max(1, usable.length)] ?? 'value';
    }
    case 'enum':
    case 'slug':
    case 'string':
      return `${slugOf(placeholder.name)}-${hex(within, 6)}`;
  }
}

function slugOf(name: string): string {
  return (
    name
      .replace(/([a-z0-9])([A-Z])/g, '$1-$2')
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-+|-+$/g, '') || 'value'
  );
}

function seeded(seed: number): () => number {
  return seededRandom(Math.imul(seed + 1, 0x9e3779b1) >>> 0);
}

function hex(seed: number, length: number): string {
  const random = seeded(seed);
  let text = '';
  while (text.length < length)
    text += Math.floor(random() * 0x1_0000_0000)
      .toString(16)
      .padStart(8, '0');
  return text.slice(0, length);
}
