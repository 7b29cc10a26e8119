import { LinePositions } from '#basics/text/line-positions.ts';
import { withoutFence } from '#basics/text/pasted-text.ts';
import { readYaml, type TextDocuments, type TextProblem } from '#basics/yaml/read-yaml.ts';
import { keysInMemory } from '#features/design/model/text/comments.ts';
import type { ChosenColumns } from '../formats/table/column-uses.ts';
import { plainCharacters } from './plain-characters.ts';

/** Matches a text whose first line, apart from comments, looks like YAML or JSON. */
const YAML = /^(?:[ \t]*(?:#.*)?\n)*[ \t]*(?:---|%YAML|[{[]|-[ \n]|["'\w$.~/<*-][^\n]*:(?:\s|$))/;
/**
 * How many characters of a long text are parsed first, to detect a syntax error early. Finding all errors of the whole
 * text would take many seconds, and one error is enough.
 */
const HEAD = 50_000;

/** What the other files of its folder add to a text. */
export interface Surroundings {
  /** The Terraform variables that another file sets. Their defaults are ignored. */
  setVariables: ReadonlySet<string>;
  /** The only file of the name that a script gives. `isAtPath` if the path leads there from the script's folder. */
  configFile(path: string): { text: string; isAtPath: boolean } | null;
  /** Names a line for a refusal, if the text is several files in a row: `3 of main.tf`. */
  nameLine?(line: number): string;
}

const ALONE: Surroundings = { setVariables: new Set(), configFile: () => null };

/**
 * A text to import. It parses the text once, and offers the lookups of documents and line numbers that all importers
 * use.
 */
export class ImportSource {
  readonly text: string;
  /** The name to give the design if the text provides none. */
  readonly name: string;
  /** Import only this account, sheet or file; `null` for all. */
  readonly only: string | null;
  readonly #lines: LinePositions;
  #read: TextDocuments | null = null;
  #lineTexts: readonly string[] | null = null;
  #uncommented: string | null = null;
  #words: ReadonlyMap<string, number> | null = null;

  /** The meanings that the user chose for the columns of tables. */
  readonly columns: ChosenColumns;
  readonly around: Surroundings;

  constructor(text: string, name: string, only: string | null = null, columns: ChosenColumns = {}, around = ALONE) {
    this.around = around;
    this.columns = columns;
    this.text = plainText(text);
    this.name = name;
    this.only = only;
    this.#lines = new LinePositions(this.text);
  }

  /** The parsed YAML documents, or the single JSON document; empty if the text is neither. */
  get documents(): readonly unknown[] {
    return this.#documents().values;
  }

  /** The parse errors that explain why `documents` is empty. */
  get problems(): readonly TextProblem[] {
    return this.#documents().problems;
  }

  /** The text with blanks in place of the lines that are only a comment. Offsets stay the same. */
  get uncommented(): string {
    return (this.#uncommented ??= this.text.replaceAll(/^[ \t]*#(?!!).*/gm, (line) => ' '.repeat(line.length)));
  }

  lineAt(offset: number): number {
    return this.#lines.at(offset).line;
  }

  /** The text of a line; empty for `null`. */
  textOf(line: number | null): string {
    this.#lineTexts ??= this.text.split('\n');
    return this.#lineTexts[(line ?? 0) - 1] ?? '';
  }

  /** Returns where a map's key or a list's item of `documents` begins in the text. */
  offsetOf(holder: unknown, key: string | number): number | null {
    return this.#documents().offsetOf(holder, key);
  }

  /** Returns the line number of a map's key or a list's item in `documents`. */
  readonly lineOf = (holder: unknown, key: string | number): number | null => {
    const offset = this.offsetOf(holder, key);
    return offset === null ? null : this.lineAt(offset);
  };

  /** A line of a map itself: that of a key, by default its first, unless `<<` can have brought it from above. */
  lineOfMap(map: unknown, key = Object.keys(map ?? {})[0] ?? ''): number | null {
    return this.lineOf(map, '<<') ?? this.lineOf(map, key);
  }

  /**
   * Returns the source text of a string, number or boolean in `documents`, such as `007`; `null` for any other value.
   */
  readonly writtenOf = (holder: object, key: string | number): string | null => {
    const value: unknown = Reflect.get(holder, key);
    return typeof value === 'string' ? value : this.#documents().writtenOf(holder, key);
  };

  /** Returns the number of the first line that contains this word outside a comment; `null` if there is none. */
  lineWith(word: string): number | null {
    this.#words ??= wordsIn(this.text);
    return this.#words.get(word) ?? null;
  }

  /** Like `lineWith`, for a text that can be a part of a word, or several words. */
  lineWithPart(part: string): number | null {
    for (let at = this.text.indexOf(part); at >= 0 && part !== ''; at = this.text.indexOf(part, at + 1)) {
      const before = this.text.slice(this.text.lastIndexOf('\n', at) + 1, at);
      if (!/(?:^|\s)(?:#|\/\/)(?:\s|$)|^\s*#/.test(before)) return this.lineAt(at);
    }
    return null;
  }

  problemAt({ offset, text }: TextProblem): string {
    const { line, column } = this.#lines.at(Math.min(offset, this.text.length));
    return `Line ${this.around.nameLine?.(line) ?? line}, column ${column}: ${text}.`;
  }

  #documents(): TextDocuments {
    return (this.#read ??= readDocuments(this.text));
  }
}

/**
 * Cleans a text of the artifacts that copying and saving leave in it, such as box drawings and comment lines in JSON.
 * Line numbers stay the same.
 */
function plainText(text: string): string {
  const unfenced = withoutMargin(withoutFence(plainCharacters(text)));
  const inner = BOX.test(unfenced) ? withoutBoxes(unfenced) : unfenced;
  // Remove comment lines from JSON. JSON does not allow them, but people write them.
  return /^(?:\s*\/\/.*\n)*\s*[{[]/.test(inner) ? inner.replaceAll(/^[ \t]*\/\/.*$/gm, '') : inner;
}

/** Removes the spaces with which all lines begin, as after copying from a page. */
function withoutMargin(text: string): string {
  if (/^[^ \n]/m.test(text)) return text;
  const margin = (text.match(/^ +(?=[^ \n])/gm) ?? []).reduce(
    (least, { length }) => Math.min(least, length),
    MAX_MARGIN,
  );
  return text.replaceAll(new RegExp(`^ {1,${margin}}`, 'gm'), '');
}

const MAX_MARGIN = 80;

/** The upper border of a table that a program has printed. */
const BOX = /^\s*(?:[╭┌┏╔][─━═┬┳╦]+[╮┐┓╗]|\+(?:-{3,}\+)+)\s*$/m;

const BOX_LINE = /^\s*[│┃║|╭┌┏╔├┝┠┣╠╞╟╰└┗╚+]/;
const BOX_RULER = /^[\s╭┌┏╔├┝┠┣╠╞╟╰└┗╚┼╪╋╬┿╂┬┳╦┴┻╩┤┥┨┫╣╡╢╮┐┓╗╯┘┛╝─━═+-]+$/;

/**
 * Converts tables drawn with box characters to Markdown tables. Of the horizontal borders, only the one below the
 * column titles stays.
 */
function withoutBoxes(text: string): string {
  let titles = 0;
  let isBelow = false;
  return text
    .split('\n')
    .map((line) => {
      if (!BOX_LINE.test(line)) {
        [titles, isBelow] = [0, false];
        return line;
      }
      if (!BOX_RULER.test(line)) {
        const row = line.replaceAll(/[│┃║]/g, '|');
        titles = row.split('|').length - 2;
        return row;
      }
      const columns = line
        .trim()
        .slice(1, -1)
        .split(/[┼╪╋╬┿╂┬┳╦┴┻╩+]/).length;
      const isRuler = !isBelow && titles > 1 && titles === columns;
      isBelow ||= isRuler;
      // Replace other border lines inside the table with a lone bar, so that the Markdown table does not end there.
      return isRuler ? `|${'---|'.repeat(columns)}` : isBelow ? '|' : '';
    })
    .join('\n');
}

/**
 * Matches the line break between two JSON documents, as in NDJSON or in the output of several commands with `--json`.
 */
const NEXT_JSON = /([}\]][ \t]*)\n(\s*)(?=[{[])/g;

const readYamlDocuments = (text: string): TextDocuments => readYaml(text, { revive: keysInMemory });

function readDocuments(text: string): TextDocuments {
  if (!YAML.test(text)) return readYamlDocuments('');
  if (/^\s*[{[]/.test(text) && text.search(NEXT_JSON) >= 0) {
    // Parse the JSON documents as one array. Each separating comma replaces a line break, so that the offsets within
    // the text stay the same.
    const { values, problems, offsetOf, writtenOf } = readYamlDocuments(`[${text.replaceAll(NEXT_JSON, '$1,$2')}]`);
    const [list] = values;
    const found = (holder: unknown, key: string | number): number | null => (offsetOf(holder, key) ?? 0) - 1;
    if (problems.length === 0 && Array.isArray(list))
      return {
        values: list as unknown[],
        problems,
        writtenOf,
        offsetOf: (...at) => (offsetOf(...at) === null ? null : found(...at)),
      };
  }
  if (text.length <= 2 * HEAD || /^\s*[{[]/.test(text)) return readYamlDocuments(text);
  const end = text.lastIndexOf('\n', HEAD);
  const { problems } = readYamlDocuments(text.slice(0, end));
  // Cutting the text can cause errors near the cut, so trust only those in the first half.
  const early = problems.filter((problem) => problem.offset < end / 2);
  return early.length > 0 ? { ...readYamlDocuments(''), problems: early } : readYamlDocuments(text);
}

function wordsIn(text: string): Map<string, number> {
  const words = new Map<string, number>();
  for (const [at, line] of text.split('\n').entries()) {
    if (/^\s*(?:#|\/\/)/.test(line)) continue;
    for (const [word] of line.matchAll(/[^\s"'`,;()[\]{}=|]+(?:\{[^{}\s"':,]*\}[^\s"'`,;()[\]{}=|]*)*/g)) {
      for (const item of [word, word.replace(/:$/, '')]) if (!words.has(item)) words.set(item, at + 1);
    }
  }
  return words;
}
