import { nearestName } from '#domain/text/nearest-name.ts';

/** A field of a request or a mock that its schema does not have. */
export interface Unknown {
  path: readonly PropertyKey[];
  name: string;
  value: unknown;
  known: readonly string[];
  nearest: string | null;
}

/** The field that holds the expectations of a request, or the condition of a mock's answer. */
export interface Section {
  name: string;
  fields: readonly string[];
  /** The names that other tools use for this field. */
  synonyms: readonly string[];
}

/**
 * Returns the error for an unknown field if ignoring the field could skip a check or send a different message. Returns
 * `null` for a field that looks like the user's own note, such as `owner`.
 */
export function errorOfUnknown({ path, name, value, known, nearest }: Unknown, section: Section): string | null {
  const unknown = `Jetlab does not know the field ${name}`;
  // Other YAML parsers treat `<<` as a merge key, so ignoring it could drop an expectation.
  if (name === '<<') return 'Jetlab does not merge fields with <<. Write them out';
  if (nearest !== null) return `${unknown}. The nearest known name is ${nearest}`;
  if (path.includes(section.name) || typeof path.at(-2) === 'string')
    return `${unknown}. The fields here are ${known.join(', ')}`;
  const inner = typeof value === 'object' && value !== null ? Object.keys(value) : [];
  if (section.fields.includes(name)) return `${unknown} here. It belongs in ${section.name}`;
  const names = [section.name, ...section.synonyms];
  const words = name.split(/[-_. ]|(?=[A-Z])/).map((word) => word.toLowerCase());
  // Refuse names that contain a known word, such as `expect_error` or `onlyIf`. Allow annotations, such as `test_id`
  // and `x-test-case`.
  const isNote = words[0] === 'x' || /^(?:id|name|notes?|owner|by|url)$/.test(words.at(-1) ?? '');
  const isCompound = !isNote && words.some((word) => names.includes(word));
  const isInItsPlace =
    isCompound || nearestName(name, names) !== null || inner.some((key) => section.fields.includes(key));
  return isInItsPlace ? `${unknown}. The nearest known name is ${section.name}` : null;
}
