import { LinePositions } from '#basics/text/line-positions.ts';
import { readQuickly } from '#basics/yaml/quick-data.ts';
import { readYaml, type TextDocuments } from '#basics/yaml/read-yaml.ts';
import { DESIGN_VERSION, type Design } from '../document.ts';
import { addComments, keysInMemory } from './comments.ts';
import { configChoices, putKnownCase } from './letter-case.ts';
import { readDesign } from './read-design.ts';
import { roundedNumbers } from './rounded-numbers.ts';
import { configTextPaths, offsetAt, putWrittenTexts, type Path } from './written-texts.ts';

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

/** What a text gets when it is copied from a page or a chat. The parser would only name the effect. */
const PASTED = [
  [/^```/m, 'This line is a code fence of Markdown. Delete it, and the one at the end'],
  [
    /(?<=^[ \t-]*(?:[\w-]+:)?)\u00a0/m,
    'This is a no-break space, which YAML does not take as a space. Type a normal one',
  ],
] as const;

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
  const read = readYaml(text, { isTyped: true });
  if (read.problems.length > 0) {
    const pasted = PASTED.find(([pattern]) => pattern.test(text));
    if (pasted) return broken(text.search(pasted[0]), pasted[1]);
    const problems = read.problems.map((problem) => ({
      ...locateOffset(problem.offset),
      path: '',
      kind: 'text' as const,
      severity: 'error' as const,
      text: problem.text,
    }));
    return { design: null, problems, locate: () => locateOffset(0) };
  }
  const [written] = read.values;
  const value = keysInMemory(written);
  const locate = (path: Path) => locateOffset(offsetAt(read, path));
  if (value === null || typeof value !== 'object' || Array.isArray(value))
    return broken(0, 'A design must be a map with the fields name and subjects');
  const fields = value as Record<string, unknown>;
  addComments(fields, read.comments(), text.length, (holder, key) =>
    holder === fields ? read.offsetOf(written, String(key).replace(/^#/, '')) : read.offsetOf(holder, key),
  );
  const { design, issues } = readWithTexts(fields, read);
  const problems = issues.map((issue): DesignProblem => ({
    ...locate(issue.path),
    path: issue.path.join('.'),
    kind: issue.kind,
    severity: issue.kind === 'newer' ? 'warning' : 'error',
    text: issue.text,
  }));
  for (const { offset, text: reported } of roundedNumbers(text, design))
    problems.push({ ...locateOffset(offset), path: '', kind: 'rounded', severity: 'warning', text: reported });
  if (design.version > DESIGN_VERSION) {
    problems.unshift({
      ...locate(['version']),
      path: 'version',
      kind: 'newer',
      severity: 'warning',
      text: `A newer Jetlab wrote this design (version ${design.version}, this one reads ${DESIGN_VERSION}). Jetlab keeps fields that it does not know`,
    });
  }
  problems.sort((a, b) => a.offset - b.offset);
  return { design, problems, locate };
}

/** The longest texts that `yaml` and `js-yaml` parse within a few tens of milliseconds. */
const MAX_QUICK = { any: 10_000, plain: 200_000 };

/** Whether `parseDesign` is so fast for this text that a worker thread would only delay the result. */
export const isQuickToParse = (text: string): boolean =>
  text.length <= MAX_QUICK.any || (text.length <= MAX_QUICK.plain && readQuickly(text) !== null);

/**
 * Like `readDesign`, but where the schema expects a string, an unquoted value such as `007` or `1.10` is taken as
 * written instead of as a number. Only a file with such values is parsed a second time. A choice such as `File` can
 * have any letter case.
 */
function readWithTexts(value: Record<string, unknown>, read: TextDocuments): ReturnType<typeof readDesign> {
  const first = readDesign(value);
  const paths = [...first.issues.flatMap(({ textPaths = [] }) => textPaths), ...configTextPaths(value)];
  const hasChanged = putWrittenTexts(value, paths, read);
  const hasOtherCase = putKnownCase(value, [...first.issues, ...configChoices(value)]);
  return hasChanged || hasOtherCase ? readDesign(value) : first;
}
