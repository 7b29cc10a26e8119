import type { SchemaField } from '#features/message/model/payload-schema.ts';
import { hasParts, jsonOr, type Json } from '#features/project/model/request/json-value.ts';

/**
 * The texts typed into a form's fields, keyed by the field's `idOf`. An empty field is left out of the request body.
 */
export type Typed = Readonly<Record<string, string>>;

export function idOf({ path }: Pick<SchemaField, 'path'>): string {
  return JSON.stringify(path);
}

/**
 * Builds the request body from a form. Non-numeric text in a number field stays a string, so that schema validation
 * reports it.
 */
export function bodyOf(
  fields: readonly SchemaField[],
  typed: Typed,
  above: readonly string[] = [],
): Record<string, unknown> {
  const entries = fieldsIn(fields, above).flatMap((field): [string, unknown][] => {
    const [name, text] = [field.path.at(-1) ?? '', typed[idOf(field)] ?? ''];
    if (field.type !== 'object')
      return text === '' ? [] : [[name, field.type === 'string' && field.choices.length === 0 ? text : jsonOr(text)]];
    const inner = bodyOf(fields, typed, field.path);
    return field.isRequired || Object.keys(inner).length > 0 ? [[name, inner]] : [];
  });
  return Object.fromEntries(entries);
}

/** The inverse of `bodyOf`. It leaves out the values for which the form has no field. */
export function typedOf(fields: readonly SchemaField[], body: Json): Typed {
  const entries = fields.flatMap((field): [string, string][] => {
    const value = field.path.reduce<Json | undefined>(
      (part, name) => (hasParts(part) ? Object.entries(part).find(([key]) => key === name)?.[1] : undefined),
      body,
    );
    if (value === undefined || field.type === 'object') return [];
    const takesText = field.type === 'string' && field.choices.length === 0;
    // A text field would send the word null.
    if (takesText && value === null) return [];
    return [[idOf(field), takesText && typeof value === 'string' ? value : JSON.stringify(value)]];
  });
  return Object.fromEntries(entries);
}

/** Returns the fields that are direct properties of the object at this path. */
export function fieldsIn(fields: readonly SchemaField[], object: readonly string[]): SchemaField[] {
  return fields.filter(({ path }) => idOf({ path: path.slice(0, -1) }) === idOf({ path: [...object] }));
}

/** Writes the call as the text of a request file. The body is written as JSON, which is valid YAML. */
export function requestText(
  subject: string,
  headers: readonly [string, string][],
  body: unknown,
  encoding: 'text' | 'base64',
): string {
  const named = Map.groupBy(
    headers.filter(([name]) => name.trim() !== ''),
    ([name]) => name.trim(),
  );
  const headerLines = [...named].map(([name, pairs]) => {
    const values = pairs.map(([, value]) => value);
    return `  ${JSON.stringify(name)}: ${JSON.stringify(values.length === 1 ? values[0] : values)}`;
  });
  const written = JSON.stringify(body, null, 2).replaceAll('\n', '\n  ');
  const lines = [
    'jetlab: request',
    `subject: ${JSON.stringify(subject)}`,
    'how: request',
    ...(headerLines.length === 0 ? [] : ['headers:', ...headerLines]),
    ...(encoding === 'text' ? [] : [`encoding: ${encoding}`]),
    `body: ${written}`,
  ];
  return `${lines.join('\n')}\n`;
}
