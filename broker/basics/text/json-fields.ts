import { isExactNumber, parseExactJson } from './exact-json.ts';

/** A field whose value differs between two JSON documents. A value is `undefined` if that document lacks the field. */
export interface FieldDifference {
  /** A JSON Pointer: `/customer/city`, `/items/0/sku`. Empty for the whole value. */
  path: string;
  here: unknown;
  there: unknown;
}

type Container = Record<string, unknown> | readonly unknown[];

/** Parses JSON and keeps every digit of its numbers. `undefined` if the text is not a JSON object or list. */
export function readDocument(text: string): Container | undefined {
  try {
    const value = parseExactJson(text, 'digits');
    return isContainer(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Serializes a document with the same indentation as the JSON text `like`. */
export function writeDocument(document: unknown, like: string): string {
  const indent = /\n([ \t]+)\S/.exec(like)?.[1];
  return JSON.stringify(document, null, indent ?? (like.trim().includes('\n') ? 2 : 0));
}

/**
 * Returns the fields that differ, at any depth. Two lists of different lengths count as one difference, and their items
 * are not compared.
 */
export function fieldDifferences(here: unknown, there: unknown, path = ''): FieldDifference[] {
  if (isSame(here, there)) return [];
  if (!isComparable(here, there)) return [{ path, here, there }];
  return keysOf(here, there).flatMap((key) =>
    fieldDifferences(fieldOf(here, key), fieldOf(there, key), `${path}/${escaped(key)}`),
  );
}

/** Returns `here` with the fields at `paths` taken from `there`. */
export function takeFields(here: unknown, there: unknown, paths: ReadonlySet<string>, path = ''): unknown {
  if (paths.has(path)) return there;
  if (!isComparable(here, there)) return here;
  const fields = keysOf(here, there).map(
    (key) => [key, takeFields(fieldOf(here, key), fieldOf(there, key), paths, `${path}/${escaped(key)}`)] as const,
  );
  return built(here, fields);
}

/**
 * Merges two edited versions of the document `base`, field by field. A field that `mine` and `theirs` have changed
 * differently is a conflict, and gets the value of the version that `prefers` names.
 */
export function mergeFields(
  base: unknown,
  mine: unknown,
  theirs: unknown,
  prefers: 'mine' | 'theirs',
): { value: unknown; conflicts: number } {
  if (isSame(mine, theirs) || isSame(theirs, base)) return { value: mine, conflicts: 0 };
  if (isSame(mine, base)) return { value: theirs, conflicts: 0 };
  if (!isComparable(mine, theirs)) return { value: prefers === 'mine' ? mine : theirs, conflicts: 1 };
  let conflicts = 0;
  const fields = keysOf(mine, theirs).map((key) => {
    const before = isContainer(base) ? fieldOf(base, key) : undefined;
    const merged = mergeFields(before, fieldOf(mine, key), fieldOf(theirs, key), prefers);
    conflicts += merged.conflicts;
    return [key, merged.value] as const;
  });
  return { value: built(mine, fields), conflicts };
}

function isContainer(value: unknown): value is Container {
  return typeof value === 'object' && value !== null && !isExactNumber(value);
}

/** Whether two values can be compared field by field: both are objects, or both are lists of the same length. */
function isComparable(a: unknown, b: unknown): a is Container {
  if (!isContainer(a) || !isContainer(b)) return false;
  if (Array.isArray(a) || Array.isArray(b)) return Array.isArray(a) && Array.isArray(b) && a.length === b.length;
  return true;
}

function isSame(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

function keysOf(a: unknown, b: unknown): string[] {
  return [...new Set([...Object.keys(a as object), ...Object.keys(b as object)])];
}

function fieldOf(value: unknown, key: string): unknown {
  return Object.hasOwn(value as object, key) ? (value as Record<string, unknown>)[key] : undefined;
}

function built(like: unknown, fields: readonly (readonly [string, unknown])[]): unknown {
  if (Array.isArray(like)) return fields.map(([, value]) => value);
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

function escaped(key: string): string {
  return key.replaceAll('~', '~0').replaceAll('/', '~1');
}
