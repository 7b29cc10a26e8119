import type { z } from 'zod';
import type { TextDocuments } from '#basics/yaml/read-yaml.ts';
import { losesSpelling } from '#basics/yaml/spelling.ts';

export type Path = readonly PropertyKey[];

/** The paths of the values that a schema has refused because it, or an option of a union, expects a string. */
export function textPathsOf(issue: z.core.$ZodIssue, above: Path = []): Path[] {
  const path = [...above, ...issue.path];
  if (issue.code === 'invalid_union') return issue.errors.flat().flatMap((inner) => textPathsOf(inner, path));
  return issue.code === 'invalid_type' && issue.expected === 'string' ? [path] : [];
}

/**
 * Replaces each number or boolean at these paths of `value` with its source text: the number 1.1 becomes the string
 * `1.10` if the file spells it so.
 *
 * @returns whether any value was replaced
 */
export function putWrittenTexts(value: unknown, paths: readonly Path[], read: TextDocuments): boolean {
  let hasReplaced = false;
  for (const path of paths) {
    const holder = path.slice(0, -1).reduce(fieldOf, value);
    const key = path.at(-1) ?? '';
    const written = losesSpelling(fieldOf(holder, key)) ? writtenAt(read, path) : null;
    if (written !== null && isHolder(holder)) hasReplaced = Reflect.set(holder, key, written);
  }
  return hasReplaced;
}

/** The fields of a stream or consumer, at any depth, in which the server accepts only strings. */
const TEXT_FIELDS: ReadonlySet<string> = new Set([
  'name',
  'durable_name',
  'description',
  'metadata',
  'subjects',
  'filter_subject',
  'filter_subjects',
  'src',
  'dest',
  'cluster',
  'tags',
  'deliver_subject',
  'deliver_group',
  'priority_groups',
]);

/**
 * Returns the path of each number or boolean in a field of a stream or consumer that should hold a string. The design's
 * schema does not find these values, because it leaves most configuration fields unchecked.
 */
export function configTextPaths(design: unknown): Path[] {
  const pathsIn = (value: unknown, path: Path, isText: boolean): Path[] => {
    if (!isHolder(value)) return isText && losesSpelling(value) ? [path] : [];
    if (Array.isArray(value)) return value.flatMap((item, at) => pathsIn(item, [...path, at], isText));
    return Object.entries(value).flatMap(([key, item]) =>
      pathsIn(item, [...path, key], isText || TEXT_FIELDS.has(key)),
    );
  };
  return ['streams', 'consumers'].flatMap((list) => pathsIn(fieldOf(design, list), [list], false));
}

/** Whether a value is a map or a list. */
export const isHolder = (value: unknown): value is object => typeof value === 'object' && value !== null;
/** The value of a key; `undefined` if the holder is no map or list. */
export const fieldOf = (holder: unknown, key: PropertyKey): unknown =>
  isHolder(holder) ? Reflect.get(holder, key) : undefined;

/** Where a value begins, with its key. For a missing value, where the deepest of its holders begins. */
export function offsetAt({ values: [root], offsetOf }: TextDocuments, path: Path): number {
  let [holder, offset] = [root, 0];
  for (const key of path) {
    offset = offsetOf(holder, typeof key === 'number' ? key : String(key)) ?? offset;
    holder = fieldOf(holder, key);
  }
  return offset;
}

/** A number or a boolean as it is spelled in the text, such as `007`; `null` for any other value. */
const writtenAt = ({ values: [root], writtenOf }: TextDocuments, path: Path): string | null =>
  writtenOf(path.slice(0, -1).reduce(fieldOf, root), String(path.at(-1)));
