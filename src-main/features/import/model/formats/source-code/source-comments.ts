import { STRING } from './source-rest.ts';

/** Matches the assignment of a string, which makes a comment code that is no longer used. */
const ASSIGNS_TEXT = /=\s*f?["'`]|^\w+: ["'`]\S+["'`],$/;
/** Matches a docstring or a block comment that begins its line. */
const DOCUMENTATION = /^[ \t]*(?:[ru]?("""|''')(?![ \t]*[),;])[^]*?\1|\/\*[^]*?(?:\*\/|(?![^])))|("""|''')[^]*?\2/gm;
/**
 * Matches a block comment after code, and captures it. Also matches strings and line comments, because `/*` in them
 * begins no comment.
 */
const BLOCK_COMMENT = /(["'`])(?:(?!\1)[^\\\n]|\\.)*\1|(?:\/\/|(?<!\S)#).*|(\/\*[^]{0,20000}?\*\/)/g;

/** Empties the docstrings and block comments of a text, and keeps its lines. */
export function withoutBlockComments(text: string): string {
  const emptied = (comment: string): string => comment.replaceAll(/.+/g, '');
  // `DOCUMENTATION` also matches a triple-quoted string that begins in the middle of a line, so that its closing quotes
  // are not mistaken for the start of a docstring. Keep such a string.
  return text
    .replaceAll(DOCUMENTATION, (match, _, inLine?: string) => (inLine === undefined ? emptied(match) : match))
    .replaceAll(BLOCK_COMMENT, (match, _, comment?: string) => (comment === undefined ? match : emptied(comment)));
}

/** What the comments of a line of code say about the subjects in it. */
interface LineComments {
  /** The line without its comments. */
  code: string;
  /** The comment at the end of the line; empty if there is none, or if it is code. */
  purpose: string;
  /** What the line has besides its code and `purpose`, for the report of the import. */
  dropped: string[];
}

/**
 * Reads the comments of a line.
 *
 * @param code the line without block comments
 * @param written the line as the file has it
 */
export function commentsOf(code: string, written: string): LineComments {
  const found = code.replaceAll(STRING, (text) => '_'.repeat(text.length)).search(/\/[/*]|\s#|\s--\s/);
  const start = found < 0 ? Infinity : found;
  const after = found < 0 && written.startsWith(code.trimEnd()) ? written.slice(code.trimEnd().length).trim() : '';
  const isBlockAtEnd = after.startsWith('/*') && after.indexOf('*/') === after.length - 2;
  const comment = (isBlockAtEnd ? after.slice(0, -2) : code.slice(start)).replace(/^\s*(?:\/[/*]+|#+|--)/, '').trim();
  const isCode = ASSIGNS_TEXT.test(comment);
  const dropped = [isCode && 'the code in its comment', code !== written && !isBlockAtEnd && 'a comment in its line'];
  return {
    code: code.slice(0, start),
    purpose: isCode ? '' : comment,
    dropped: dropped.filter((part) => part !== false),
  };
}

/** Returns the strings of several words in a line of code, such as the description of an enum's constant. */
export function phrasesIn(code: string): string[] {
  return (code.match(STRING) ?? []).filter((text) => /\s/.test(text.replaceAll(/\{[^{}]*\}/g, '')));
}
