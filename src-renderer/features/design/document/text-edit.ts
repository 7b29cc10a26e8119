import { DESIGN_PART, type TextEdit } from '#features/design/model/design.ts';

/** To find where two long texts differ, they are first compared in blocks of this many characters. */
const BLOCK = 16_384;

/**
 * Returns the edits that turn `before` into `after`, to be applied in order. They replace the one range in which the
 * texts differ, in pieces small enough for a host call. Empty if the texts are equal.
 */
export function editsBetween(before: string, after: string, max = DESIGN_PART): TextEdit[] {
  if (before === after) return [];
  const shortest = Math.min(before.length, after.length);
  let from = 0;
  while (from + BLOCK <= shortest && before.slice(from, from + BLOCK) === after.slice(from, from + BLOCK))
    from += BLOCK;
  while (from < shortest && before.charCodeAt(from) === after.charCodeAt(from)) from++;
  let end = 0;
  while (end + BLOCK <= shortest - from && sliceBack(before, end) === sliceBack(after, end)) end += BLOCK;
  while (
    end < shortest - from &&
    before.charCodeAt(before.length - 1 - end) === after.charCodeAt(after.length - 1 - end)
  ) {
    end++;
  }
  const insert = after.slice(from, after.length - end);
  const edits: TextEdit[] = [];
  for (let at = 0; at < insert.length || at === 0; at += max) {
    const remove = at === 0 ? before.length - end - from : 0;
    edits.push({ from: from + at, remove, insert: insert.slice(at, at + max) });
  }
  return edits;
}

/** The block that ends `end` characters before the end of the text. */
function sliceBack(text: string, end: number): string {
  return text.slice(text.length - end - BLOCK, text.length - end);
}
