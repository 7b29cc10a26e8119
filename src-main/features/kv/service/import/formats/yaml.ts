import { isCollection, stringify, visit, type Scalar } from 'yaml';
import { exactNumber } from '#domain/text/exact-json.ts';
import { LinePositions } from '#domain/text/line-positions.ts';
import { pastedYaml } from '#domain/text/pasted-text.ts';
import { parseYamlDocuments } from '#domain/yaml/parse-yaml.ts';
import { readPlainData } from '#domain/yaml/plain-data.ts';
import { NotPlain } from '#domain/yaml/plain-reader.ts';
import { kvError } from '../../../model/errors.ts';
import type { ParsedText, ParseOptions } from '../parsed-key.ts';
import { emptyRemark, keysOfNested, withoutRepeats, Written } from './nested.ts';
import { chooseProfile } from './spring.ts';

/** The maximum number of YAML aliases. Without a limit, a small text could expand to a very large one. */
const MAX_ALIASES = 100;
const MAX_ERRORS = 5;
const JSON_NUMBER = /^-?(0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?$/;

/**
 * Parses one YAML mapping, or several separated by `---`. The names of nested levels are joined into one key. Names and
 * values keep their original spelling: `01234`, `True`, `0o644`.
 */
export function parseYaml(given: string, { delimiter, profile }: ParseOptions): ParsedText {
  const text = pastedYaml(given);
  const lines = new LinePositions(text);
  const roots = plainRoot(text, lines) ?? wholeRoots(text, lines);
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

/** Parses simple YAML quickly. Returns `null` if the text needs the full parser, which is ten times as slow. */
function plainRoot(text: string, lines: LinePositions): unknown[] | null {
  try {
    const make = (value: unknown, written: string, at: number) => writtenAs(value, written, lines.at(at).line);
    return [readPlainData(text, make).value];
  } catch (error) {
    if (error instanceof NotPlain) return null;
    throw error;
  }
}

function wholeRoots(text: string, lines: LinePositions): unknown[] {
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
      Scalar(role, node) {
        if (role === 'key') keepName(node);
        else node.value = writtenAs(node.value, node.source ?? '', lineOf(node));
      },
      Pair(_, { key }) {
        if (isCollection(key)) throw refuse([`line ${lineOf(key)}: a name must be text, not a list or a mapping`]);
      },
    });
    try {
      return document.toJS({ maxAliasCount: MAX_ALIASES, mapAsMap: true }) as unknown;
    } catch (error) {
      throw refuse([(error as Error).message]);
    }
  });
}

function keepName(node: Scalar): void {
  // Leave the merge key << unchanged. The parser represents it as a symbol.
  if (typeof node.value !== 'symbol') node.value = node.source ?? String(node.value);
}

function writtenAs(value: unknown, source: string, line: number): unknown {
  if (value instanceof Uint8Array) return value;
  const isOtherNumber = typeof value === 'number' && !JSON_NUMBER.test(source);
  const json = isOtherNumber ? source : typeof value === 'number' ? exactNumber(source) : value;
  return new Written(typeof value === 'string' ? value : source, line, json);
}

/** Formats one key and its value as YAML. A text value is written in double quotes, and bytes as `!!binary`. */
export function yamlOf(key: string, value: string | Uint8Array): string {
  return stringify(
    { [key]: value },
    { lineWidth: 0, defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN', customTags: ['binary'] },
  );
}
