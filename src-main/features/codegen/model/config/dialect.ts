import type { FieldUnit } from '#basics/nats/config-field.ts';
import type { Destination } from '../login/login-help.ts';
import { jsonText, pascal } from '../spelling.ts';
import type { CodeInput, Value } from './code-input.ts';
import type { CodeText } from './code-text.ts';
import { partIn, PARTS, UNITS, type Owner } from './field-units.ts';

/**
 * Generates the code for one asset, or for several in one file.
 *
 * @param to the servers and the login that the code uses
 */
export type Language = (inputs: readonly CodeInput[], code: CodeText, to?: Destination) => void;

/** How a language writes values. Each function returns an expression. */
export interface Dialect {
  /** The name of the tool or client library, such as "nats.py", for comments about fields that it cannot set. */
  target: string;
  text(value: string): string;
  list(items: string[]): string;
  number(value: number): string;
  flag(value: boolean): string;
  /** Writes a duration given in nanoseconds; `null` if the language has no unit that is small enough. */
  nanos(value: number): string | null;
  /** Writes a time given in RFC 3339. */
  time(value: string): string;
  metadata(value: Record<string, string>): string;
  /** Writes the constant for a value of an enum field. Without this function, the value is written as a string. */
  constant?(field: string, value: string): string;
  /**
   * Writes an object literal of one of the library's types.
   *
   * @param members the results of `assign`
   */
  object(type: string, members: string[]): string;
  /**
   * Maps a field to the name of its type in the library. For a field that is not listed, the type's name is its kind of
   * nested object in PascalCase, such as `Placement`.
   */
  types?: Readonly<Record<string, string>>;
  /**
   * Combines the object literals of a field, for example into one list. The generated code assigns each returned
   * expression to the field in a separate assignment.
   */
  objects?(field: string, items: string[]): string[];
  /** Converts a wire name to the language's usual spelling. */
  spell(field: string): string;
  names: Names;
  /** Writes the assignment of a value to a field. */
  assign(name: string, value: string): string;
  /** The text that ends the line of each field, such as a comma. */
  lineEnd: string;
  comment(text: string): string;
}

/**
 * Describes the fields for which a tool or library uses an unusual name or value format. Each entry is another name, a
 * function that writes the value, both, or `null` if the tool lacks the field. The keys are wire names, prefixed with
 * the owner if only that owner's field is meant (`source.name`). A function returns `null` for a value that the tool
 * cannot write.
 */
export type Names = Readonly<Record<string, string | null | Write | readonly [name: string, how: Write]>>;
type Write = (value: never) => string | null;

/** Writes each value as a line. A field that the tool or library cannot set becomes a comment. */
export function addValues(
  code: CodeText,
  values: readonly Value[],
  owner: 'stream' | 'consumer',
  dialect: Dialect,
  indent: string,
): void {
  for (const { field, path, value } of values) {
    const unset: Unset[] = [];
    for (const line of assignments(owner, path, path, value, dialect, unset)) {
      code.add(indented(`${line}${dialect.lineEnd}`, indent), field);
    }
    for (const item of unset) {
      const what = `${jsonText(item.path || field).slice(1, -1)}: ${jsonText(item.value)}`;
      code.lacks(`${indent}${dialect.comment(`${dialect.target} cannot set ${what}`)}`, field);
    }
  }
}

interface Unset {
  path: string;
  value: unknown;
}

/**
 * Generates the assignments that set one field. If the tool cannot set the field, adds it to `unset` instead.
 *
 * @param name the wire name of the field
 * @param path the field's path in the configuration
 */
function assignments(
  owner: Owner,
  name: string,
  path: string,
  value: unknown,
  dialect: Dialect,
  unset: Unset[],
): string[] {
  const [part, inner] = name.split('.');
  if (inner !== undefined && part !== undefined && part in PARTS) {
    return assignments(part as Owner, inner, path, value, dialect, unset);
  }
  const [target, how] = dialectFieldOf(owner, name, dialect);
  const unit = Object.hasOwn(UNITS[owner], name) ? UNITS[owner][name] : undefined;
  let written: string[] | null = null;
  if (how !== null) written = listOf(how(value as never));
  else if (target !== null && unit !== undefined) written = write(name, path, value, unit, dialect, unset);
  if (written !== null && target !== null) return written.map((item) => dialect.assign(target, item));
  unset.push({ path, value });
  return [];
}

/** Returns the dialect's name for a field, and its custom writer if it has one. */
export function dialectFieldOf(
  owner: Owner,
  field: string,
  { names, spell }: Dialect,
): [name: string | null, how: Write | null] {
  const key = [`${owner}.${field}`, field].find((item) => Object.hasOwn(names, item));
  const naming = key === undefined ? spell(field) : (names[key] ?? null);
  if (typeof naming === 'function') return [spell(field), naming];
  return naming === null || typeof naming === 'string' ? [naming, null] : [...naming];
}

function listOf(text: string | null): string[] | null {
  return text === null ? null : [text];
}

function write(
  name: string,
  path: string,
  value: unknown,
  unit: FieldUnit,
  dialect: Dialect,
  unset: Unset[],
): string[] | null {
  if (unit !== 'object' && unit !== 'objects') return listOf(scalar(name, value, unit, dialect));
  const part = partIn(name);
  const items = (Array.isArray(value) ? value : [value]).map((item: object) => {
    const members = Object.entries(item).flatMap(([key, one]) =>
      canBeOmitted(one) ? [] : assignments(part, key, `${path}.${key}`, one, dialect, unset),
    );
    return dialect.object(dialect.types?.[name] ?? pascal(part), members);
  });
  if (dialect.objects !== undefined) return dialect.objects(name, items);
  return unit === 'objects' ? [dialect.list(items)] : items;
}

function scalar(
  name: string,
  value: unknown,
  unit: Exclude<FieldUnit, 'object' | 'objects'>,
  dialect: Dialect,
): string | null {
  switch (unit) {
    case 'text':
    case 'subject':
      return dialect.text(String(value));
    case 'texts':
    case 'subjects':
      return dialect.list((value as string[]).map((item) => dialect.text(item)));
    case 'choice':
      if (dialect.constant === undefined) return dialect.text(String(value));
      // No client library has a constant for the ack policy `flow_control`, so return `null` for it.
      return value === 'flow_control' ? null : dialect.constant(name, String(value));
    case 'count':
    case 'bytes':
    case 'sequence':
    case 'bits-per-second':
      return dialect.number(Number(value));
    case 'switch':
      return dialect.flag(value === true);
    case 'nanos':
      return dialect.nanos(Number(value));
    case 'nanos-list': {
      const items = (value as number[]).map((item) => dialect.nanos(item));
      return items.includes(null) ? null : dialect.list(items as string[]);
    }
    case 'time':
      return dialect.time(String(value));
    case 'metadata':
      return dialect.metadata(value as Record<string, string>);
  }
}

/** Whether a field of a nested object can be left out, because the server treats zero values like missing ones. */
function canBeOmitted(value: unknown): boolean {
  return value === undefined || value === null || value === '' || value === false || value === 0;
}

function indented(text: string, indent: string): string {
  return text
    .split('\n')
    .map((line) => `${indent}${line}`)
    .join('\n');
}
