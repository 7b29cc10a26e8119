import { parseExactJson } from '#basics/text/exact-json.ts';
import { formatJson } from '#basics/text/json-text.ts';
import { kvError } from '../../../model/errors.ts';
import type { ParsedKey, ParsedText } from '../parsed-key.ts';
import { foreignRecords, hasForeignField } from './foreign.ts';
import { addOtherFields, otherFieldsRemark, parseRecord } from './record.ts';

/** If a text begins with this many invalid lines, it is taken to be a file of another kind, such as a log. */
const MAX_INVALID_AT_START = 1_000;

/**
 * Parses one JSON record per line, as Jetlab exports them. An invalid line becomes a key with `problem` set, and does
 * not affect the other lines.
 *
 * @throws JetlabError `import-invalid`
 */
export function parseNdjson(text: string): ParsedText {
  const keys: ParsedKey[] = [];
  const remarks = new Set<string>();
  const others = new Set<string>();
  let line = 0;
  for (let from = 0; from < text.length;) {
    const end = text.indexOf('\n', from);
    const to = end < 0 ? text.length : end;
    const words = text.slice(from, to).trim();
    from = to + 1;
    line += 1;
    if (words === '') continue;
    keys.push(...parseLine(words, line, remarks, others));
    if (keys.length === MAX_INVALID_AT_START && keys.every(({ problem }) => problem)) {
      const problems = [`none of its first ${MAX_INVALID_AT_START} lines is a JSON object with the field "key"`];
      throw kvError('import-invalid', { format: 'NDJSON', problems });
    }
  }
  return { keys, remarks: [...remarks, ...otherFieldsRemark(others)] };
}

function parseLine(words: string, line: number, remarks: Set<string>, others: Set<string>): ParsedKey[] {
  const bad = (problem: string): ParsedKey[] => [
    { key: `line ${line}`, does: 'put', value: new Uint8Array(0), line, problem },
  ];
  const checked = formatJson(words, { maxChars: 0, hasUniqueKeys: true });
  if (!checked.isJson) return bad(`This line is not valid JSON: ${checked.problem.text}.`);
  const value = parseExactJson(words, 'digits');
  // Try Jetlab's own record format first, because checking each line for the formats of other programs would take most
  // of the time.
  const own = hasForeignField(value) ? null : parseRecord(value, line);
  if (own !== null) {
    addOtherFields(value, others);
    return [own];
  }
  const foreign = foreignRecords(value);
  for (const remark of foreign?.remarks ?? []) remarks.add(remark);
  const records = (foreign?.records ?? [value]).map((record) => parseRecord(record, line));
  return records.includes(null) ? bad('The field "key" is missing or is not text.') : (records as ParsedKey[]);
}
