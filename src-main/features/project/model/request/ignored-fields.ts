import { nearestName } from '#domain/text/nearest-name.ts';
import { textOf, type Json } from './json-value.ts';

type Path = readonly PropertyKey[];

/** A field in a request file or mock file that the file's schema does not define. */
export interface Unknown {
  path: Path;
  name: string;
  value: unknown;
  known: readonly string[];
  nearest: string | null;
  /** For the path of a value inside this field, the paths of the known fields that get it through an alias. */
  usesOf?: (path: Path) => Path[];
}

/**
 * Describes a section of a file: `expect` in a request, or `when` in a mock's answer. `fields` are the fields that
 * belong inside it.
 */
export interface Section {
  name: string;
  fields: readonly string[];
  /** The names that other tools use for this section. */
  synonyms: readonly string[];
  /** The field to suggest for a misplaced code such as `status: 500`. By default, this section is suggested. */
  forCodes?: string;
  /** For a known field, the words that other tools use in its place. */
  otherWords?: Readonly<Record<string, readonly string[]>>;
}

/**
 * Returns an error message for an unknown field if ignoring it could cause a check to be skipped, or a different
 * message to be sent. Returns `null` for a field that looks like the user's own note, such as `owner`.
 */
export function errorOfUnknown(
  { path, name, value, known, nearest, usesOf = () => [] }: Unknown,
  section: Section,
): string | null {
  const unknown = `Jetlab does not know the field ${name}`;
  // Other YAML parsers treat `<<` as a merge key, so ignoring it could drop an expectation.
  if (name === '<<') return 'Jetlab does not merge fields with <<. Write them out';
  if (name === 'variables') return `${unknown} here. It belongs at the top of the file`;
  const isSynonym = section.synonyms.includes(name) && known.includes(section.name);
  if (nearest !== null && !isSynonym) return `${unknown}. The nearest known name is ${nearest}`;
  if (path.includes(section.name) || typeof path.at(-2) === 'string')
    return `${unknown}. The fields here are ${known.join(', ')}`;
  const inner = [value].flat().flatMap((one) => (typeof one === 'object' && one !== null ? Object.keys(one) : []));
  if (/^steps?$/i.test(name) && inner.includes('subject'))
    return `${unknown} here. A file has either one subject, or one list steps at its top`;
  if (holdsUnusedSection(value, path, section, usesOf))
    return `${unknown}, so the ${section.name} inside it would not be checked`;
  // The value of such a field is a template for the section.
  if (isUsedIn(section, value, path, usesOf)) return null;
  if (section.fields.includes(name)) return `${unknown} here. It belongs in ${section.name}`;
  const names = [section.name, ...section.synonyms];
  const words = wordsOf(name);
  // Refuse names that contain the section's name or a synonym, such as `expect_error` or `onlyIf`. Allow names that
  // look like annotations, such as `test_id` and `x-test-case`.
  const isLabel = isNote(name) && words.at(-1) !== 'reason';
  const isCompound = words.some((word, at) => names.includes(word) && !(isLabel && mayDescribe(word, at)));
  const [meant] =
    Object.entries(section.otherWords ?? {}).find(
      ([field, others]) => known.includes(field) && others.includes(words.join('')),
    ) ?? [];
  if (meant !== undefined) return `${unknown}. The nearest known name is ${meant}`;
  // Treat `status: 500` as a misplaced expectation, as HTTP tools write them. `status: draft` is only a note.
  const isCode = /^(?:status|code)$/.test(words.at(-1) ?? '') && /^\d{3}$/.test(textOf(value as Json));
  if (isCode && !isCompound && section.forCodes) return `${unknown}. The nearest known name is ${section.forCodes}`;
  const isInItsPlace =
    isCompound || isCode || nearestName(name, names) !== null || inner.some((key) => section.fields.includes(key));
  return isInItsPlace ? `${unknown}. The nearest known name is ${section.name}` : null;
}

/** Whether a synonym can be part of a note's name at this position, as in `test_id` and `last_check_at`. */
function mayDescribe(word: string, at: number): boolean {
  return /^(?:test|request)$/.test(word) || (at > 0 && /^(?:check|on)$/.test(word));
}

function wordsOf(name: string): string[] {
  return name.split(/[-_. ]|(?<![A-Z])(?=[A-Z])/).map((word) => word.toLowerCase());
}

/** Matches the last word in the name of a field that only describes a step or an answer. */
const NOTE =
  /^(?:id|name|note|owner|by|on|at|url|about|description|desc|comment|title|summary|purpose|reason|why|todo|doc|tag|label|annotation|meta|metadata|author|team|ticket|issue|jira|link|ref|see|created|updated|date|since|priority|category|group|\$schema)s?$/;

function isNote(name: string): boolean {
  const words = wordsOf(name);
  return words[0] === 'x' || NOTE.test(words.at(-1) ?? '');
}

/**
 * Refuses the unknown fields at `path`, because each can be meant as its missing section, whatever its name. Notes, and
 * values that an alias brings into use, are allowed.
 *
 * @param others the names that are refused for another reason
 */
export function inPlaceOf(section: Section, unknown: readonly Unknown[], path: Path, others: readonly string[]) {
  const isUsed = ({ value, path: own, usesOf }: Unknown) => leavesOf(value, own).some((leaf) => usesOf?.(leaf).length);
  return unknown
    .filter((field) => field.path.slice(0, -1).join('.') === path.join('.'))
    .filter((field) => !isNote(field.name) && !isUsed(field))
    .filter((field) => !others.includes(field.name) && errorOfUnknown(field, section) === null)
    .map(({ path: own, name }) => ({
      path: [...own],
      text: `Jetlab does not know the field ${name}. The nearest known name is ${section.name}. For a note, write x-${name}`,
    }));
}

/** Whether a text has the lines of a section, as when the section is indented into a block of text. */
export function hasSection(text: string, { name, fields }: Section): boolean {
  return new RegExp(String.raw`(?:^|\s)${name}:\s+(?:\{\s*)?(?:${fields.join('|')}):`, 'm').test(text);
}

/** Whether a value has the section in it, and no alias brings that into use. */
function holdsUnusedSection(value: unknown, path: Path, section: Section, usesOf: (path: Path) => Path[]): boolean {
  if (typeof value === 'string') return hasSection(value, section) && usesOf(path).length === 0;
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(value).some(([key, inner]) => {
    const [here, word] = [[...path, key], key.toLowerCase()];
    if (typeof inner === 'object' && word === section.name) return !isUsedIn(section, inner, here, usesOf);
    // A synonym, such as `response`, can also name a sample that a body uses.
    if (typeof inner === 'object' && section.synonyms.includes(word))
      if (leavesOf(inner, here).every((leaf) => usesOf(leaf).length === 0)) return true;
    return holdsUnusedSection(inner, here, section, usesOf);
  });
}

/** Whether aliases bring each part of a value into the section. */
function isUsedIn(section: Section, value: unknown, path: Path, usesOf: (path: Path) => Path[]): boolean {
  return leavesOf(value, path).every((leaf) => usesOf(leaf).some((use) => use.includes(section.name)));
}

/** The paths of the values that have no parts. */
function leavesOf(value: unknown, path: Path): Path[] {
  const parts = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  return parts.length === 0 ? [path] : parts.flatMap(([key, inner]) => leavesOf(inner, [...path, key]));
}
