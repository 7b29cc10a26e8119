import { unescapeMarkdown } from '#basics/text/markdown.ts';
import type { Found } from '../../found.ts';
import { reason, remark } from '../../remarks/remark.ts';
import { isNothing } from './column-uses.ts';
import { plainCell } from './table-text.ts';

const TOKEN = String.raw`(?:\*(?!\*)|>|\{[\w-]+\}|[\w-]+)`;
/**
 * Matches inline code together with any tokens that are joined to it by dots, because sometimes only a part of a
 * subject is formatted as code.
 */
const CODE = new RegExp(`(?<![\\w-])((?:${TOKEN}\\.){0,16})\`([^\`]+)\`((?:\\.${TOKEN})*)|\`([^\`]+)\``, 'g');
const DOTTED = /[\w-]{2,}(?:\.[\w*>{}-]+)+/g;

/**
 * Returns the names in a cell: those in inline code, or else all parts between commas, semicolons and line breaks.
 * Reports the cell's remaining text as left out.
 */
export function namesIn(cell: string, line: number, found: Found): string[] {
  const code = [...cell.matchAll(CODE)].flatMap(
    ({ 1: before = '', 2: inner, 3: after = '', 4: alone = '', index }, i) => {
      const name = unescapeMarkdown(before + (inner ?? alone) + after);
      if (i === 0 || !isInRemark(cell.slice(0, index))) return name;
      found.leftOut(name, line, reason('name-in-cell-remark'));
      return [];
    },
  );
  if (code.length > 0) leaveOutBeside(cell, line, found);
  const names = (code.length > 0 ? code : plainCell(cell).split(/,(?![^{}]{0,200}\})|[;\n]|<br\s*\/?>/))
    .map((name) => name.trim())
    .filter((item) => !isNothing(item) || item === '*');
  // In `orders.created, updated`, the second name can be short for `orders.updated`.
  const [first = ''] = names;
  const short = first.includes('.') ? names.filter((name) => /^[\w-]+$/.test(name)) : [];
  if (short.length > 0) found.remarks.push(remark('short-names-in-cell', line, { names: short, first }));
  return names;
}

/** Reports the text outside a cell's inline code as left out. */
function leaveOutBeside(cell: string, line: number, found: Found): void {
  const beside = plainCell(cell.replaceAll(CODE, ',').replaceAll(/<br\s*\/?>/g, ' '));
  for (const name of beside.match(DOTTED) ?? []) found.leftOut(name, line, reason('name-beside-code'));
  // Any other sign can have a meaning, as in a range.
  if (/^[\s,;/&]*\.?$/.test(beside.replaceAll(DOTTED, '').replaceAll(/\b(?:and|or)\b/g, ''))) return;
  found.remarks.push(remark('words-beside-code', line, { text: plainCell(cell) }));
}

/** Whether a name that follows this text is in parentheses, or after a word such as “was” or “except”. */
function isInRemark(before: string): boolean {
  const words = before.replaceAll(/`[^`]+`|<br\s*\/?>/g, ' ').replaceAll(/\([^()]*\)/g, ' ');
  return (
    words.includes('(') || /\b(?:was|were|except|excluding|not|without|formerly|previously|instead)\b/i.test(words)
  );
}
