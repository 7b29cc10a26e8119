import type { Design } from '#features/design/model/document.ts';
import type { ImportSource } from '../source/source.ts';
import { remark, type Remark } from './remark.ts';

/**
 * Matches a line whose value is only `>` or a tag such as `!orders.test`. Captures what stands before its key, or else
 * before its dash, and the value.
 */
const OPENING = /^(?:([ -]*)[\w.][\w.-]*:|([ -]*)-) +(>|![\w-]+\.\S+) *(?: #.*)?$/;
/** Matches a plain text that a `#` without a blank after it ends, and captures both. */
const CUT = /^[ -]*(?:description|summary|title|purpose): +([^\s"'|>#][^#]*?) +(#[^\s#]\S*)/;

/** Reports the values without quotes that YAML reads as empty or cuts short. */
export function yamlSlips(design: Design, source: ImportSource): Remark[] {
  if (typeof source.documents[0] !== 'object') return [];
  const lines = source.text.split('\n');
  let taken: string | undefined;
  return lines.flatMap((line, at) => {
    const empty = emptyValue(lines, at);
    if (empty !== undefined) return remark('yaml-empty', at + 1, { written: empty });
    const [, kept, cut] = CUT.exec(line) ?? [];
    if (cut === undefined || !(taken ??= JSON.stringify(design)).includes(JSON.stringify(kept))) return [];
    return remark('yaml-comment', at + 1, { written: cut });
  });
}

/** Returns the `>` or the tag at the end of a line if no value follows it. It is then likely meant as a subject. */
function emptyValue(lines: readonly string[], at: number): string | undefined {
  const [, beforeKey, before = beforeKey, value] = OPENING.exec(lines[at] ?? '') ?? [];
  if (before === undefined) return undefined;
  let next = at + 1;
  while (lines[next]?.trim() === '') next += 1;
  return (lines[next]?.search(/\S/) ?? 0) <= before.length ? value : undefined;
}
