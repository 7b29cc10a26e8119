import { hasParts, partAt, type Json } from './json-value.ts';
import type { Expectation, RequestStep, Variables } from './request-file.ts';

/** A probable mistake, with the path of its field. */
interface Doubt {
  path: PropertyKey[];
  text: string;
}

/** Finds each `{}` in an expected value. It reads as "empty", but has no field to compare. */
export function emptyObjects(expected: Json | undefined, path: readonly PropertyKey[]): Doubt[] {
  if (!hasParts(expected)) return [];
  if (Array.isArray(expected)) return expected.flatMap((item, at) => emptyObjects(item, [...path, at]));
  if (Object.keys(expected).length === 0)
    return [{ path: [...path], text: '{} fits every object, and not only an empty one. For any value, write {{any}}' }];
  return Object.entries(expected).flatMap(([key, inner]) => emptyObjects(inner, [...path, key]));
}

/** Finds the expectations that check less than they seem to. */
export function weakExpectations({ answer, stored, keys }: Expectation, path: readonly PropertyKey[]): Doubt[] {
  const written = stored.map((item) => JSON.stringify(item));
  const text = 'One message meets this item and the equal one before it. To count messages, expect consumers';
  return [
    ...emptyObjects(answer, [...path, 'answer']),
    ...stored.flatMap(({ body }, at) => emptyObjects(body, [...path, 'stored', at, 'body'])),
    ...keys.flatMap(({ value }, at) => emptyObjects(value, [...path, 'keys', at, 'value'])),
    ...written.flatMap((item, at) => (written.indexOf(item) < at ? { path: [...path, 'stored', at], text } : [])),
  ];
}

/** Finds the lists of an expectation that are empty. They read as "nothing", but check nothing. */
export function emptyLists(expect: Expectation | undefined, path: readonly PropertyKey[]): Doubt[] {
  const text =
    'An empty list checks nothing. To expect nothing, write gets: 0 for a consumer, or exists: false for a key';
  return (['stored', 'keys', 'consumers', 'headers'] as const)
    .filter((field) => expect?.[field] && Object.keys(expect[field]).length === 0)
    .map((field) => ({ path: [...path, field], text: field === 'headers' ? 'Empty headers check nothing' : text }));
}

/** Matches a name in any number of braces, as in `${id}`, `{id}` and `{{id}`. */
const IN_BRACES = /\$?(\{+)([\w-]+)(\}+)/g;

/** Finds the variables that a step writes in the syntax of another tool, or with a brace too few. */
export function halfFields(step: RequestStep, path: readonly PropertyKey[], variables: Variables): Doubt[] {
  return (['subject', 'headers', 'body', 'options', 'expect'] as const).flatMap((field) =>
    [...JSON.stringify(step[field] ?? '').matchAll(IN_BRACES)].flatMap(([whole, open, name = '', close]) =>
      (open === '{' || close === '}') && (Object.hasOwn(variables, name) || name === 'uuid')
        ? { path: [...path, field], text: `Jetlab does not fill in ${whole}. For its value, write {{${name}}}` }
        : [],
    ),
  );
}

/** Matches, in JSON, a field whose escaping backslash follows other text, as in a path of Windows. */
const AFTER_BACKSLASH = /[\w:}](?:\\\\)+\{\{\s*([\w-]+)\s*\}\}/g;

/** Finds the fields that a backslash escapes, although it seems to be a separator. */
export function escapedFields(step: RequestStep, path: readonly PropertyKey[]): Doubt[] {
  return (['headers', 'body', 'expect'] as const).flatMap((field) =>
    [...JSON.stringify(step[field] ?? '').matchAll(AFTER_BACKSLASH)].map(([, name]) => ({
      path: [...path, field],
      text: `Jetlab does not fill in {{${name}}} after a backslash, and drops that backslash. To send both, put the backslash into a variable`,
    })),
  );
}

/** Finds header values that begin or end with a blank. Clients and servers remove those. */
export function paddedHeaders({ headers }: Pick<RequestStep, 'headers'>, path: readonly PropertyKey[]): Doubt[] {
  return Object.entries(headers)
    .filter(([, value]) => [value].flat().some((text) => text !== text.trim()))
    .map(([name]) => ({
      path: [...path, 'headers', name],
      text: `The blanks around the value of the header ${name} are not sent`,
    }));
}

/** Finds the variables without a value that a step has in its subject. YAML reads them as `null`. */
export function nullTokens({ subject }: RequestStep, path: readonly PropertyKey[], variables: Variables): Doubt[] {
  return nullFieldsIn(subject, variables).map((name) => ({
    path: [...path, 'subject'],
    text: `The variable ${name} has no value. Unless it gets one, the subject has null there`,
  }));
}

/** Returns the names of the fields in a text whose value is `null`. */
export function nullFieldsIn(text: string, variables: Variables): string[] {
  return fieldsIn(text).filter((name) => partAt(variables, name) === null);
}

/** Returns the names of the `{{…}}` fields in a text. */
export function fieldsIn(text: string): string[] {
  return Array.from(text.matchAll(/\{\{\s*([^{}\s]+)\s*\}\}/g), ([, name = '']) => name);
}
