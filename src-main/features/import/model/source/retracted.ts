import { leftOut, type Remark } from '../remarks/remark.ts';
import type { ImportSource } from './source.ts';

const MARK = /<!--|~~|<\/(?:del|s|strike)>/;
/** Matches code, escapes and quoted settings. Inside them, comment and strike-through markup is plain text. */
const LITERAL =
  /^[ \t]*(?<fence>```|~~~)[^]*?(?:^[ \t]*\k<fence>|(?![^]))|`[^`\n]+`|\\.|(?:--\w+[ =]|": | = )(?:"[^"\n]*"|'[^'\n]*')/;
const COMMENT = /(?<comment><!--[^]*?(?:-->|(?![^])))/;
const STRUCK = /(?<!~)~~(?![\s~]).{1,500}?(?<![\s~])~~|<(?<tag>del|s|strike)>.{1,500}?<\/\k<tag>>/;
/** Matches a whole list item that begins with struck-through text. The items below it go with it. */
const ITEM =
  /^(?<indent>[ \t]*)(?:(?:[-*+]|\d+[.)])[ \t]+~~(?![\s~]).{1,500}?~~.*|~~[^\s~]+~~$)(?:\n\k<indent>[ \t]+\S.*)*/;
const RETRACTED = new RegExp(`(?<literal>${LITERAL.source})|${COMMENT.source}|${ITEM.source}|${STRUCK.source}`, 'gm');

/**
 * Removes what the author of a page has commented out or struck through, with a remark for each place. Line numbers
 * stay the same.
 */
export function withoutRetracted(source: ImportSource): { text: string; remarks: Remark[] } {
  const { text } = source;
  const remarks: Remark[] = [];
  if (!MARK.test(text) || text.startsWith('#!') || typeof source.documents[0] === 'object') return { text, remarks };
  let [rest, from] = ['', 0];
  for (const { 0: match, index, groups = {} } of text.matchAll(RETRACTED)) {
    if (groups['literal'] !== undefined) continue;
    const line = source.lineAt(index);
    const isComment = groups['comment'] !== undefined;
    remarks.push(
      leftOut(
        isComment
          ? 'Jetlab does not read a comment.'
          : `${match.trim().replace(/\n[^]*/, ', with the items below it,')} is struck through.`,
        line,
      ),
    );
    // Replace a removed table row with an empty row, so that the table does not end there.
    const isRow = match.includes('|') && source.textOf(line - 1).includes('|');
    rest += text.slice(from, index) + match.replaceAll(/.+/g, isRow ? '|' : '');
    from = index + match.length;
  }
  return { text: rest + text.slice(from), remarks };
}
