import { nearestName } from '#basics/text/nearest-name.ts';
import { hasSection, type Section, type Unknown } from './ignored-fields.ts';
import { hasParts, type Json } from './json-value.ts';

/** A mistake, with the path of its field. */
interface Misplaced {
  path: PropertyKey[];
  text: string;
}

/**
 * Finds a section, such as `expect`, that is indented too far, so that YAML reads it as part of a body or a variable.
 * Call it only if the section is missing from its proper place. A user whose body really has a field `expect` can then
 * avoid the error by adding `expect: {}`.
 *
 * @param values the fields to search, by name: those that accept any content, such as `body`
 */
export function indentedSection(
  values: Record<string, Json | undefined>,
  path: readonly PropertyKey[],
  section: Section,
): Misplaced[] {
  const { name, fields } = section;
  const placesIn = (value: Json | undefined, at: PropertyKey[]): PropertyKey[][] => {
    if (typeof value === 'string') return hasSection(value, section) ? [at] : [];
    if (!hasParts(value)) return [];
    return Object.entries(value).flatMap(([key, inner]) => {
      const isNamed = key === name || key === `${name}s` || isTypoOf(name, key);
      const isSection = isNamed && hasParts(inner) && fields.some((field) => Object.hasOwn(inner, field));
      return isSection ? [[...at, key]] : placesIn(inner, [...at, Array.isArray(value) ? Number(key) : key]);
    });
  };
  return Object.entries(values).flatMap(([field, value]) =>
    placesIn(value, [...path, field]).map((at) => ({
      path: at,
      text: `The field ${name} is inside ${field}, where it is not checked. Indent it as far as ${field}, or add ${name}: {} if it belongs there`,
    })),
  );
}

/** Whether `key` is a misspelling of `name`. A longer word, such as `expected`, can be a real field of a body. */
function isTypoOf(name: string, key: string): boolean {
  return key.length === name.length && nearestName(key, [name]) !== null;
}

/**
 * Finds a message body that the user wrote under another tool's field name (one of `names`) in place of `body`. The
 * message would then be sent empty. Call it only if `body` is missing.
 *
 * @param path the path of the request step or the mock's answer
 */
export function bodyUnderOtherName(
  unknown: readonly Unknown[],
  path: readonly PropertyKey[],
  names: readonly string[],
): Misplaced[] {
  return unknown
    .filter((field) => names.includes(field.name) && field.path.slice(0, -1).join('.') === path.join('.'))
    .map((field) => ({
      path: [...field.path],
      text: `Jetlab does not know the field ${field.name}. The nearest known name is body`,
    }));
}

/** Finds a field `body` without a value. YAML reads it as null, which is sent as JSON. */
export function nullBody(body: Json | undefined, path: readonly PropertyKey[]): Misplaced[] {
  const text = 'The body is null in YAML, so the text null is sent. For an empty message, leave out body';
  return body === null ? [{ path: [...path, 'body'], text }] : [];
}

/**
 * Finds a field with one of `names` in a body, or in another part with free names. That is what a missing line such as
 * `expect:` leaves, or a line that is indented too far.
 *
 * @param belongs where such a field belongs, as the end of a sentence
 */
export function strayFields(
  values: Record<string, unknown>,
  path: readonly PropertyKey[],
  names: readonly string[],
  belongs: string,
): Misplaced[] {
  return Object.entries(values).flatMap(([part, value]) => {
    const fields = typeof value === 'string' ? (value.match(/(?<=\s)\w+(?=:\s)/g) ?? []) : Object.keys(value ?? {});
    const name = fields.find((field) => names.includes(field));
    if (name === undefined) return [];
    return {
      path: [...path, part, name],
      text: `The field ${name} is a part of ${part}. If it is not meant so, it belongs ${belongs}`,
    };
  });
}
