import { blocksOf, linesOfBlock } from '../formats/page/blocks.ts';
import { remark, type Remark } from '../remarks/remark.ts';
import type { ImportSource } from './source.ts';

const MARK = /<!--|~~|<\/(?:del|s|strike)>/;
/** Matches inline code, escapes and quoted settings. Inside them, comment and strike-through markup is plain text. */
const LITERAL = /`[^`\n]+`|\\.|(?:--\w+[ =]|": | = )(?:"[^"\n]*"|'[^'\n]*')/;
const COMMENT = /(?<comment><!--[^]*?(?:-->|(?![^])))/;
const STRUCK = /(?<!~)~~(?![\s~]).{1,500}?(?<![\s~])~~|<(?<tag>del|s|strike)>.{1,500}?<\/\k<tag>>/;
/** Matches a whole list item that begins with struck-through text. The items below it go with it. */
const ITEM =
  /^(?<indent>[ \t]*)(?:(?:[-*+]|\d+[.)])[ \t]+~~(?![\s~]).{1,500}?~~.*|~~[^\s~]+~~$)(?:\n\k<indent>[ \t]+\S.*)*/;
const RETRACTED = new RegExp(`(?<literal>${LITERAL.source})|${COMMENT.source}|${ITEM.source}|${STRUCK.source}`, 'gm');

/**
 * Removes what the author of a page, a list or a table has commented out or struck through, with a remark for each
 * place. Line numbers stay the same.
 */
export function withoutRetracted(source: ImportSource): { text: string; remarks: Remark[] } {
  const { text } = source;
  const remarks: Remark[] = [];
  if (!MARK.test(text) || text.startsWith('#!') || typeof source.documents[0] === 'object') return { text, remarks };
  const inCode = new Set(
    blocksOf(source).flatMap((block) => (block.is === 'code' && block.isFenced ? linesOfBlock(block) : [])),
  );
  const outsideCode = text
    .split('\n')
    .map((line, at) => (inCode.has(at + 1) ? ' '.repeat(line.length) : line))
    .join('\n');
  let [rest, from] = ['', 0];
  for (const { 0: match, index, groups = {} } of outsideCode.matchAll(RETRACTED)) {
    if (groups['literal'] !== undefined) continue;
    const line = source.lineAt(index);
    const struck = match.trim().replace(/\n[^]*/, ', with the items below it,');
    remarks.push(
      groups['comment'] === undefined
        ? remark('struck-through', line, { text: struck })
        : remark('commented-out', line),
    );
    // Replace a removed table row with an empty row, so that the table does not end there.
    const isRow = match.includes('|') && source.textOf(line - 1).includes('|');
    rest += text.slice(from, index) + match.replaceAll(/.+/g, isRow ? '|' : '');
    from = index + match.length;
  }
  return { text: rest + text.slice(from), remarks };
}
