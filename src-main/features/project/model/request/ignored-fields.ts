import { hintAt } from '#basics/text/nearest-name.ts';
import { hasParts, textOf, type Json } from './json-value.ts';

type Path = readonly PropertyKey[];

/** A field in a request file or mock file that the file's schema does not define. */
export interface Unknown {
  path: Path;
  name: string;
  value: unknown;
  known: readonly string[];
  /** The names of the fields that the file has beside it. */
  siblings: readonly string[];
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
 * Returns an error message for an unknown field that stands in place of a known one, so that ignoring it would skip a
 * check or send a different message. Returns `null` for any other field, which is the user's own and gets a warning.
 */
export function errorOfUnknown(field: Unknown, section: Section): string | null {
  const { path, name, value, known, nearest, usesOf = () => [] } = field;
  const unknown = `Jetlab does not know the field ${name}`;
  // Other YAML parsers treat `<<` as a merge key, so ignoring it could drop an expectation.
  if (name === '<<') return 'Jetlab does not merge fields with <<. Write them out';
  if (name === 'variables') return `${unknown} here. It belongs at the top of the file`;
  if (path.includes(section.name) || typeof path.at(-2) === 'string')
    return unknown + (hintAt(nearest) || `. The fields here are ${known.join(', ')}`);
  if (/^steps?$/i.test(name) && keysIn(value).includes('subject'))
    return `${unknown} here. A file has either one subject, or one list steps at its top`;
  // The value of such a field is a template for the section.
  if (isUsedIn(section, value, path, usesOf)) return null;
  const meant = meantField(field, section);
  if (meant !== null && !field.siblings.includes(meant)) return unknown + hintAt(meant);
  if (holdsUnusedSection(value, path, section, usesOf))
    return `${unknown}, so the ${section.name} inside it would not be checked`;
  return section.fields.includes(name) ? `${unknown} here. It belongs in ${section.name}` : null;
}

/** The known field that an unknown one resembles in its name or in the form of its value. */
function meantField({ name, value, known, nearest }: Unknown, section: Section): string | null {
  const words = name.split(/[-_. ]|(?<![A-Z])(?=[A-Z])/).map((word) => word.toLowerCase());
  const names = [section.name, ...section.synonyms];
  const isSynonym = known.includes(section.name) && names.includes(name);
  if (nearest !== null && nearest !== section.name && !isSynonym) return DESCRIPTIVE.has(nearest) ? null : nearest;
  const [other] =
    Object.entries(section.otherWords ?? {}).find(
      ([own, others]) => known.includes(own) && others.includes(words.join('')),
    ) ?? [];
  if (other !== undefined) return other;
  if (words[0] === 'x' || section.fields.includes(name)) return null;
  // HTTP tools write an expectation as `status: 500`. `status: draft` is only a note.
  if (/^(?:status|code)$/.test(words.at(-1) ?? '') && /^\d{3}$/.test(textOf(value as Json)))
    return section.forCodes ?? section.name;
  const inner = keysIn(value);
  const hasItsFields = inner.length > 0 && inner.every((key) => section.fields.includes(key));
  const isNamedSo =
    nearest === section.name || words.every((word) => names.some((own) => word === own || word === `${own}s`));
  const hasItsName = isNamedSo && known.includes(section.name) && hasParts(value as Json) && !isListOfWords(value);
  // Such as `expect_error`.
  const isFlattened = words[0]?.startsWith(section.name) && section.fields.includes(words.slice(1).join(''));
  return hasItsFields || hasItsName || isFlattened ? section.name : null;
}

/** Fields without an effect on what is sent or checked, so that a misspelling of them does no harm. */
const DESCRIPTIVE: ReadonlySet<string> = new Set(['name', 'about', 'version']);

/** Whether a value is a list of tags or ids, which cannot state an expectation. */
function isListOfWords(value: unknown): boolean {
  return Array.isArray(value) && value.every((item: Json) => !hasParts(item) && !/[\s=]/.test(textOf(item)));
}

/** The field names of a map, or of the maps in a list. */
function keysIn(value: unknown): string[] {
  return [value as Json[]].flat().flatMap((one) => (hasParts(one) ? Object.keys(one) : []));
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
