import { writeDuration, type Nanos } from '#domain/text/duration.ts';
import { fields, type Fields } from '../../imported-design.ts';
import { fieldNamed } from '../../values/field-names.ts';

/** Matches the first token of a subject of NATS itself, which is no variable. */
const OF_NATS = /^\$(?:JS|KV|O|SYS)\./;
/** Matches a function in the destination of a transform, such as `{{wildcard(1)}}`. */
export const MAPPING_FUNCTION = /\{\{\s*\w+\s*\([^)]*\)\s*\}\}/g;

/**
 * Returns the first unresolved part of a text: a variable that the script does not set, such as `$STREAM`, or a command
 * substitution. `null` if there is none.
 */
export function unset(text: string): string | null {
  return /\$\{[^}]*\}?|\$\([^)]*\)?|`[^`]*`?|\$(?:env:)?\w+|\$[@*#?]|%\w+%|\{\{.*?\}\}/.exec(text)?.[0] ?? null;
}

/**
 * Like `unset`, but searches the nested value of a field. `$1` and `{{wildcard(1)}}` in the destination of a subject
 * transform are NATS syntax, unless the destination is in one of the texts that the shell expands.
 */
function unsetIn(value: unknown, expanded: readonly string[]): string | null {
  if (typeof value === 'string') return unset(value.replace(OF_NATS, ''));
  if (value === null || typeof value !== 'object') return null;
  const inner = Object.entries(value as Fields).map(([key, item]) => {
    if (key !== 'dest') return unset(key) ?? item;
    const plain = String(item).replaceAll(MAPPING_FUNCTION, '*');
    return expanded.some((text) => text.includes(String(item))) ? plain : plain.replaceAll(/\$\d+/g, '*');
  });
  return inner.map((item) => unsetIn(item, expanded)).find((open) => open !== null) ?? null;
}

/**
 * Replaces each subject token that depends on an unset variable with `*`. Drops the other fields that depend on an
 * unset variable, and the options that only the `nats` command has. Reports each of these changes in `problems`.
 *
 * @param literals the command's words and the script's here-documents in which the shell fills in no variable.
 *   `expanded` has the others
 */
export function withKnownValues(
  kind: 'stream' | 'consumer',
  config: Fields,
  problems: string[],
  literals: Record<'words' | 'documents' | 'expanded', readonly string[]>,
  onWildcard: (subject: string, written: string) => void,
): Fields {
  const quoted = new Set(literals.words.flatMap((word) => word.split(/[=,\s]/)));
  const known = (subject: string): string => {
    const [prefix = ''] = OF_NATS.exec(subject) ?? [];
    const rest = subject.slice(prefix.length);
    const open = unset(rest);
    // Quotes do not protect `${A}`, `$(A)` or `{{a}}` from the tools that fill in a script before it runs.
    if (open === null || (quoted.has(subject) && unset(subject.replaceAll(/\$(?=\w)/g, '')) === null)) return subject;
    problems.push(`the value of ${open}, which Jetlab cannot work out`);
    const widened =
      prefix +
      rest.replaceAll(/(?:[^.$%{]|\{\{.*?\}\}|\$\{[^}]*\}|[$%{])+/g, (token) => (unset(token) === null ? token : '*'));
    onWildcard(widened, subject);
    return widened;
  };
  const isQuoted = (text: unknown): boolean =>
    literals.words.some((word) => word.includes(String(text))) ||
    literals.documents.some((document) => document.includes(String(text)) || document.includes(JSON.stringify(text)));
  const { subjects, filter_subject: filter, filter_subjects: filters, ...others } = config;
  for (const [field, value] of Object.entries(others)) {
    const isLiteral =
      field === 'description'
        ? isQuoted(value)
        : field === 'metadata' && Object.entries(fields(value)).flat().every(isQuoted);
    const open = isLiteral ? null : unsetIn(value, literals.expanded);
    const isOfTool = fieldNamed(kind, field) === null || (field === 'backoff' && !Array.isArray(value));
    if (open === null && !isOfTool) continue;
    const isDuration = /^(?:backoff_m(?:in|ax)|pinned_ttl)$/.test(field) && typeof value === 'number';
    const shown = isDuration ? writeDuration(value as Nanos) : String(value);
    problems.push(open === null ? `${field} ${shown}` : `${field}, because Jetlab cannot work out ${open} there`);
    delete others[field];
  }
  return {
    ...others,
    ...(subjects === undefined ? {} : { subjects: (subjects as string[]).map(known) }),
    ...(filter === undefined ? {} : { filter_subject: known(filter as string) }),
    ...(filters === undefined ? {} : { filter_subjects: (filters as string[]).map(known) }),
  };
}
