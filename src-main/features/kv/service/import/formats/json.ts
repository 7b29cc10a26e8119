import { parseExactJson } from '#basics/text/exact-json.ts';
import { formatJson } from '#basics/text/json-text.ts';
import { pastedYaml } from '#basics/text/pasted-text.ts';
import { kvError } from '../../../model/errors.ts';
import type { ParsedKey, ParsedText, ParseOptions } from '../parsed-key.ts';
import { foreignRecords } from './foreign.ts';
import { emptyRemark, keysOfNested, withoutRepeats } from './nested.ts';
import { addOtherFields, otherFieldsRemark, parseRecord } from './record.ts';

/**
 * Parses JSON in one of three forms: a list of records as Jetlab exports them, an object with nested values, or the
 * export of another program.
 */
export function parseJson(given: string, { delimiter }: ParseOptions): ParsedText {
  const text = pastedYaml(given);
  const refuse = (problem: string) => kvError('import-invalid', { format: 'JSON', problems: [problem] });
  const checked = formatJson(text, { maxChars: 0, maxDepth: Infinity, hasUniqueKeys: true });
  if (!checked.isJson)
    throw refuse(`line ${checked.problem.line}, column ${checked.problem.column}: ${checked.problem.text}`);
  const root = parseExactJson(text, 'digits');
  const foreign = foreignRecords(root);
  if (foreign !== null) return { keys: foreign.records.map(itemOf), remarks: foreign.remarks };
  if (Array.isArray(root)) {
    const others = new Set<string>();
    for (const item of root) addOtherFields(item, others);
    return { keys: root.map(itemOf), remarks: otherFieldsRemark(others) };
  }
  if (typeof root !== 'object' || root === null) throw refuse('the file must contain an object or a list');
  if ('value' in root && parseRecord(root, null) !== null)
    return { keys: [itemOf(root, 0)], remarks: ['Jetlab read this as one record with a key and its value.'] };
  const remark = `Jetlab joins the names of nested objects with "${delimiter}". It stores texts unchanged, and other values as JSON.`;
  const { keys, empty } = keysOfNested(root, delimiter);
  return { keys: withoutRepeats(keys), remarks: [remark, ...emptyRemark(empty)] };
}

function itemOf(value: unknown, i: number): ParsedKey {
  const problem = 'The field "key" is missing or is not text.';
  const nothing = new Uint8Array(0);
  return parseRecord(value, null) ?? { key: `item ${i + 1}`, does: 'put', value: nothing, line: null, problem };
}
