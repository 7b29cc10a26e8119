import { LinePositions } from '#basics/text/line-positions.ts';
import { pastedYaml } from '#basics/text/pasted-text.ts';
import { dataOf } from '#basics/yaml/document-data.ts';
import { parseYamlDocuments } from '#basics/yaml/parse-yaml.ts';
import { readQuickly } from '#basics/yaml/quick-data.ts';
import { jsonValueAsWritten, type MakeScalar } from '#basics/yaml/spelling.ts';
import { isCollection, stringify, visit, type Scalar } from '#basics/yaml/syntax-tree.ts';
import { kvError } from '../../../model/errors.ts';
import type { ParsedText, ParseOptions } from '../parsed-key.ts';
import { emptyRemark, keysOfNested, withoutRepeats, Written } from './nested.ts';
import { chooseProfile } from './spring.ts';

/** The maximum number of YAML aliases. Without a limit, a small text could expand to a very large one. */
const MAX_ALIASES = 100;
const MAX_ERRORS = 5;

/**
 * Parses one YAML mapping, or several separated by `---`. The names of nested levels are joined into one key. Names and
 * values keep their original spelling: `01234`, `True`, `0o644`.
 */
export function parseYaml(given: string, { delimiter, profile }: ParseOptions): ParsedText {
  const text = pastedYaml(given);
  const lines = new LinePositions(text);
  const scalar: MakeScalar = (value, written, offset) => writtenAs(value, written, lines.at(offset).line);
  const quick = readQuickly(text, scalar);
  const roots = quick ? [quick.value] : wholeRoots(text, lines, scalar);
  const empty: string[] = [];
  const all = roots.map((root) => {
    if (typeof root !== 'object' || root === null || Array.isArray(root) || root instanceof Written)
      throw refuse(['the file must be a mapping of keys to values']);
    const read = keysOfNested(root, delimiter);
    empty.push(...read.empty);
    return read.keys;
  });
  const remark = `Jetlab joins the names of nested mappings with "${delimiter}". It stores single values as they are written, and lists as JSON.`;
  return {
    keys: withoutRepeats(chooseProfile(all, { delimiter, profile, refuse })),
    remarks: [remark, ...emptyRemark(empty)],
  };
}

const refuse = (problems: string[]) => kvError('import-invalid', { format: 'YAML', problems });

function wholeRoots(text: string, lines: LinePositions, scalar: MakeScalar): unknown[] {
  const lineOf = (node: { range?: readonly number[] | null | undefined }) => lines.at(node.range?.[0] ?? 0).line;
  const parsed = parseYamlDocuments(text, { merge: true, customTags: ['binary'], keyOf: ({ source }) => source });
  const documents = parsed.filter(({ contents, errors }) => contents !== null || errors.length > 0);
  const errors = documents.flatMap((document) => document.errors);
  const reported = errors.slice(0, MAX_ERRORS).map(({ pos, message }) => {
    const { line, column } = lines.at(pos[0]);
    return `line ${line}, column ${column}: ${message}`;
  });
  if (reported.length > 0) throw refuse(reported);
  if (documents.length === 0) throw refuse(['the file is empty']);
  return documents.map((document) => {
    visit(document, {
      Pair(_, { key }) {
        if (isCollection(key)) throw refuse([`line ${lineOf(key)}: a name must be text, not a list or a mapping`]);
      },
    });
    try {
      return dataOf(document, { scalar, key: nameOf, maxAliasCount: MAX_ALIASES, mapAsMap: true });
    } catch (error) {
      throw refuse([(error as Error).message]);
    }
  });
}

/** Every name is a text, even a date. Only the merge key `<<` stays the symbol that the parser has made of it. */
function nameOf({ value, source }: Scalar): unknown {
  return typeof value === 'symbol' ? value : source;
}

function writtenAs(value: unknown, source: string, line: number): unknown {
  if (value instanceof Uint8Array) return value;
  return new Written(typeof value === 'string' ? value : source, line, jsonValueAsWritten(value, source));
}

/** Formats one key and its value as YAML. A text value is written in double quotes, and bytes as `!!binary`. */
export function yamlOf(key: string, value: string | Uint8Array): string {
  return stringify(
    { [key]: value },
    { lineWidth: 0, defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN', customTags: ['binary'] },
  );
}
