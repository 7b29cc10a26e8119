import { LinePositions } from '#domain/text/line-positions.ts';
import { NotPlain } from '#domain/yaml/plain-reader.ts';
import { DESIGN_VERSION, type Design } from '../document.ts';
import { configChoices, putKnownCase } from './letter-case.ts';
import { keysInMemory, readPlainYaml } from './plain-yaml.ts';
import { readDesign } from './read-design.ts';
import { roundedNumbers } from './rounded-numbers.ts';
import { readWholeYaml, type WholeYaml } from './whole-yaml.ts';
import { configTextPaths, putWrittenTexts } from './written-texts.ts';

/** A problem in the text. Line and column start at 1. */
export interface DesignProblem {
  line: number;
  column: number;
  /** Characters from the start of the text. */
  offset: number;
  /** The path of the value, such as `subjects.12.kind`; empty for the whole file. */
  path: string;
  /**
   * The kind of problem.
   *
   * - `text`: YAML or JSON that is not valid. There is no design until the user corrects it.
   * - `value`: a value that the field cannot have. The text keeps it, but the design does not have it.
   * - `newer`: an unknown field, perhaps from a newer version. It is kept.
   * - `twice`: a name or subject that occurs twice.
   * - `rounded`: a number with more digits than the design can hold.
   */
  kind: 'text' | 'value' | 'newer' | 'twice' | 'rounded';
  severity: 'error' | 'warning';
  text: string;
}

export interface ParsedDesign {
  /**
   * The parsed design; `null` if the text has a syntax error or is not a design. The design also carries the parts of
   * the text that Jetlab did not understand, so that they can be written back.
   */
  design: Design | null;
  problems: DesignProblem[];
  /** The position of a value, by its path: `['subjects', 12, 'kind']`. */
  locate(path: readonly (string | number)[]): { line: number; column: number; offset: number };
}

/** Maximum length of a text: about 500,000 subjects. */
export const MAX_TEXT = 100_000_000;

/**
 * Parses a design from YAML or JSON, and returns problems instead of throwing. Unknown fields and invalid values are
 * reported, and the design carries them along so that they can be written back.
 */
export function parseDesign(text: string): ParsedDesign {
  const linePositions = new LinePositions(text);
  const locateOffset = (offset: number) => linePositions.at(offset);
  const broken = (offset: number, reported: string): ParsedDesign => ({
    design: null,
    problems: [{ ...locateOffset(offset), path: '', kind: 'text', severity: 'error', text: reported }],
    locate: () => locateOffset(0),
  });
  if (text.length > MAX_TEXT) return broken(0, `The text is longer than ${MAX_TEXT / 1e6} million characters`);

  if (text.trim() === '') return broken(0, 'The text is empty');
  const read = readText(text);
  if (read.problems.length > 0) {
    const problems = read.problems.map((problem) => ({
      ...locateOffset(problem.offset),
      path: '',
      kind: 'text' as const,
      severity: 'error' as const,
      text: problem.text,
    }));
    return { design: null, problems, locate: (path) => locateOffset(read.offsetOf(path)) };
  }
  const { value } = read;
  if (value === null || typeof value !== 'object' || Array.isArray(value))
    return broken(0, 'A design must be a map with the fields name and subjects');
  const { design, issues } = readWithTexts(value as Record<string, unknown>, text);
  const problems = issues.map((issue): DesignProblem => ({
    ...locateOffset(read.offsetOf(issue.path)),
    path: issue.path.join('.'),
    kind: issue.kind,
    severity: issue.kind === 'newer' ? 'warning' : 'error',
    text: issue.text,
  }));
  for (const { offset, text: reported } of roundedNumbers(text, design))
    problems.push({ ...locateOffset(offset), path: '', kind: 'rounded', severity: 'warning', text: reported });
  if (design.version > DESIGN_VERSION) {
    problems.unshift({
      ...locateOffset(read.offsetOf(['version'])),
      path: 'version',
      kind: 'newer',
      severity: 'warning',
      text: `A newer Jetlab wrote this design (version ${design.version}, this one reads ${DESIGN_VERSION}). Jetlab keeps fields that it does not know`,
    });
  }
  problems.sort((a, b) => a.offset - b.offset);
  return { design, problems, locate: (path) => locateOffset(read.offsetOf(path)) };
}

/**
 * The longest texts that parse within a few tens of milliseconds: with the full YAML parser, and with the fast reader
 * for plain YAML.
 */
const MAX_QUICK = { full: 10_000, plain: 200_000 };

/** Whether `parseDesign` is so fast for this text that a worker thread would only delay the result. */
export function isQuickToParse(text: string): boolean {
  if (text.length <= MAX_QUICK.full) return true;
  if (text.length > MAX_QUICK.plain) return false;
  try {
    readPlainYaml(text);
    return true;
  } catch (error) {
    if (error instanceof NotPlain) return false;
    throw error;
  }
}

/**
 * Like `readDesign`, but where the schema expects a string, an unquoted value such as `007` or `1.10` is taken as
 * written instead of as a number. Only a file with such values is parsed a second time. A choice such as `File` can
 * have any letter case.
 */
function readWithTexts(value: Record<string, unknown>, text: string): ReturnType<typeof readDesign> {
  const first = readDesign(value);
  const paths = [...first.issues.flatMap(({ textPaths = [] }) => textPaths), ...configTextPaths(value)];
  let whole: WholeYaml | null = null;
  const hasChanged = putWrittenTexts(value, paths, (path) => (whole ??= readWholeYaml(text)).writtenAt(path));
  const hasOtherCase = putKnownCase(value, [...first.issues, ...configChoices(value)]);
  return hasChanged || hasOtherCase ? readDesign(value) : first;
}

interface ReadText {
  value: unknown;
  problems: readonly { offset: number; text: string }[];
  offsetOf(path: readonly PropertyKey[]): number;
}

function readText(text: string): ReadText {
  if (/^\s*\{/.test(text)) {
    try {
      const value: unknown = keysInMemory(JSON.parse(text));
      let whole: ReadText | null = null;
      return { value, problems: [], offsetOf: (path) => (whole ??= readWholeYaml(text)).offsetOf(path) };
    } catch {
      // Fall through to the YAML parser, which also finds the position of errors in JSON.
    }
  }
  try {
    const { value, offsets } = readPlainYaml(text);
    return { value, problems: [], offsetOf: (path) => plainOffset(text, offsets, path) };
  } catch (error) {
    if (!(error instanceof NotPlain)) throw error;
    return readWholeYaml(text);
  }
}

/**
 * Returns the offset of a value. `offsets` has only the positions of list items, so a field is searched for in the
 * lines of its item.
 */
function plainOffset(text: string, offsets: Map<string, number[]>, path: readonly PropertyKey[]): number {
  const [section, index, field] = path;
  if (section === undefined) return 0;
  const head = sectionOffset(text, String(section));
  if (index === undefined) return head;
  const starts = offsets.get(String(section));
  const start = typeof index === 'number' ? starts?.[index] : undefined;
  if (start === undefined) {
    const inner = new RegExp(`^ +"?${escaped(String(index))}"?:`, 'm').exec(text.slice(head));
    return inner === null ? head : head + inner.index + inner[0].search(/\S/);
  }
  if (field === undefined) return start;
  const next = starts?.[(index as number) + 1] ?? text.length;
  const found = new RegExp(`^(?: {4}|.{0,8}- )"?${escaped(String(field))}"?:`, 'm').exec(text.slice(start - 2, next));
  if (found === null) return start;
  const offset = start - 2 + found.index + found[0].search(/[^ -]/);
  return path.length > 3 ? offset + innerOffset(text.slice(offset, next), String(path.at(-1))) : offset;
}

/** The offset of a key in the value of the field with which a text begins; 0 unless the value has that key once. */
function innerOffset(text: string, key: string): number {
  const [value = ''] = text.split(/\n {0,4}[^\s#-]/, 1);
  const [first, second] = value.matchAll(new RegExp(`(?<=[\\s{,])"?${escaped(key)}"?:`, 'g'));
  return second === undefined ? (first?.index ?? 0) : 0;
}

function sectionOffset(text: string, section: string): number {
  const found = new RegExp(`^"?${escaped(section)}"?:`, 'm').exec(text);
  return found?.index ?? 0;
}

function escaped(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}
