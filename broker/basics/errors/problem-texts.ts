import { z } from 'zod';

/*
 * Plain English messages for values that fail one of Jetlab's schemas. Screens, commands and files show them after the
 * name of the field: `max_age: it must be a number, not "24h"`. If a schema has a message of its own, that one is used
 * instead.
 */

const TYPES: Record<string, string> = {
  string: 'text',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list',
  object: 'an object',
  record: 'an object',
  null: 'null',
};

z.config({
  customError: (issue) => {
    switch (issue.code) {
      case 'invalid_type':
        return wrongType(TYPES[issue.expected] ?? issue.expected, issue.input);
      case 'invalid_key':
        return issue.issues[0]?.message;
      case 'invalid_value':
        return oneOf(issue.values, issue.input);
      case 'too_small':
        return `it must ${bound(issue.origin, 'at least', issue.minimum)}`;
      case 'too_big':
        return `it must ${bound(issue.origin, 'at most', issue.maximum)}`;
      case 'unrecognized_keys':
        return `the field ${issue.keys.join(', ')} does not exist here`;
      case 'invalid_union':
        if (issue.discriminator && Array.isArray(issue.options)) {
          return oneOf(issue.options, (issue.input as Record<string, unknown>)[issue.discriminator]);
        }
        return issue.input === undefined ? 'it is missing' : `${brief(issue.input)} is not possible here`;
      default:
        return undefined;
    }
  },
});

/**
 * Describes a value of the wrong type. If text was expected, the description names only the value's type, because the
 * value may be a password that was parsed as a number.
 */
function wrongType(wanted: string, found: unknown): string {
  if (found === undefined) return `it is missing, and must be ${wanted}`;
  return `it must be ${wanted}, not ${wanted === 'text' ? typeOf(found) : brief(found)}`;
}

function typeOf(value: unknown): string {
  return TYPES[value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value] ?? typeof value;
}

function brief(value: unknown): string {
  return typeof value === 'object' ? typeOf(value) : JSON.stringify(value);
}

const MAX_LISTED = 12;

function oneOf(values: readonly unknown[], found: unknown): string {
  const names = values.map((value) => String(value) || '""');
  const isLong = names.length > MAX_LISTED;
  const shown = isLong ? mostAlike(names, typeof found === 'string' ? found : '') : names;
  const wanted = `${isLong ? 'a known name such as ' : ''}${new Intl.ListFormat('en', { type: 'disjunction' }).format(shown)}`;
  return found === undefined ? `it is missing, and must be ${wanted}` : `it must be ${wanted}, not ${brief(found)}`;
}

/** Returns the names that share the longest prefix with `found`. */
function mostAlike(names: readonly string[], found: string): string[] {
  const alike = (name: string): number => {
    const at = [...name].findIndex((letter, i) => letter !== found[i]);
    return at === -1 ? name.length : at;
  };
  const max = Math.max(...names.map(alike));
  return names.filter((name) => alike(name) === max).slice(0, MAX_LISTED);
}

function bound(origin: string, relation: string, limit: number | bigint): string {
  if (origin === 'string') return `have ${relation} ${limit} ${limit === 1 ? 'character' : 'characters'}`;
  if (origin === 'array') return `have ${relation} ${limit} ${limit === 1 ? 'entry' : 'entries'}`;
  return `be ${relation} ${limit}`;
}
