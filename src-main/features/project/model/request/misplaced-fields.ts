import type { Section, Unknown } from './ignored-fields.ts';
import { hasParts, type Json } from './json-value.ts';

/** A mistake, with the path of its field. */
interface Misplaced {
  path: PropertyKey[];
  text: string;
}

/**
 * Finds a section, such as `expect`, that is indented too far, so that YAML reads it as a part of a body or a variable.
 * Call it only where the section is missing. A body can then still have a field of that name, if the user adds an empty
 * section beside it.
 *
 * @param values the fields whose content is free, by name
 */
export function indentedSection(
  values: Record<string, Json | undefined>,
  path: readonly PropertyKey[],
  { name, fields }: Section,
): Misplaced[] {
  const asText = new RegExp(String.raw`^[ \t]*${name}:\s+(?:\{\s*)?(?:${fields.join('|')}):`, 'm');
  const placesIn = (value: Json | undefined, at: PropertyKey[]): PropertyKey[][] => {
    if (typeof value === 'string') return asText.test(value) ? [at] : [];
    if (!hasParts(value)) return [];
    return Object.entries(value).flatMap(([key, inner]) => {
      const isSection = key === name && hasParts(inner) && fields.some((field) => Object.hasOwn(inner, field));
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

/**
 * Finds a body that is written under the field name that another tool uses for it. Call it only where `body` is
 * missing, because the message would then be sent empty.
 *
 * @param path the path of the step or the answer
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
