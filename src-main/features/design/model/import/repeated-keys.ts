import { leftOut, type Remark } from './remark.ts';
import type { ImportSource } from './source.ts';

/** Matches a string, with its colon if it is a key, or a brace. */
const TOKEN = /("(?:[^"\\]|\\.)*")(\s*:)?|[{}]/g;

/** Creates a remark that a key is set again, so that its earlier value is lost. */
export const repeatedKey = (key: string, line: number): Remark =>
  leftOut(`${key} is set more than once. The design has only its last value.`, line);

/** Reports the keys that an object of a JSON text has twice. In YAML, such a key is a syntax error. */
export function repeatedJsonKeys(source: ImportSource): Remark[] {
  if (!/^\s*[{[]/.test(source.text) || source.documents.length === 0) return [];
  const open: Set<string>[] = [];
  const remarks: Remark[] = [];
  for (const { 0: token, 1: key, 2: colon, index } of source.text.matchAll(TOKEN)) {
    if (token === '{') open.push(new Set());
    else if (token === '}') open.pop();
    else if (key !== undefined && colon !== undefined) {
      if (open.at(-1)?.has(key)) remarks.push(repeatedKey(key, source.lineAt(index)));
      open.at(-1)?.add(key);
    }
  }
  return remarks;
}
