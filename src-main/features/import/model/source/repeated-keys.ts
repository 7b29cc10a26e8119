import { remark, type Remark } from '../remarks/remark.ts';
import type { ImportSource } from './source.ts';

/** Matches a string, with its colon if it is a key, or a brace. */
const TOKEN = /("(?:[^"\\]|\\.)*")(\s*:)?|[{}]/g;

/** Reports the keys that an object of a JSON text has twice. In YAML, such a key is a syntax error. */
export function repeatedJsonKeys(source: ImportSource): Remark[] {
  if (!/^\s*[{[]/.test(source.text) || source.documents.length === 0) return [];
  return keysAgainIn(source.text).map(({ key, offset }) => remark('repeated-key', source.lineAt(offset), { key }));
}

/**
 * Finds each key that repeats an earlier key of the same object in a JSON text. The returned keys have their quotes.
 */
export function keysAgainIn(json: string): { key: string; offset: number }[] {
  const open: Set<string>[] = [];
  const again: { key: string; offset: number }[] = [];
  for (const { 0: token, 1: key, 2: colon, index } of json.matchAll(TOKEN)) {
    if (token === '{') open.push(new Set());
    else if (token === '}') open.pop();
    else if (key !== undefined && colon !== undefined) {
      if (open.at(-1)?.has(key)) again.push({ key, offset: index });
      open.at(-1)?.add(key);
    }
  }
  return again;
}
