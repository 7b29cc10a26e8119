import { visibleText } from './visible-text.ts';

/*
 * Matches the characters that GitHub and CommonMark could read as markup, and that must therefore be escaped. They are
 * escaped as character references such as `&#42;`. A backslash would be shorter, but when Jetlab imports a Markdown
 * page, it could not tell its own backslashes from those that an author wrote.
 */

const INLINE_MARKUP = new RegExp(
  [
    /[<`[~]/,
    /&(?=#?\w+;)/,
    /\\(?![\p{L}\p{N}])/u,
    /(?<! )\*|\*(?! )/,
    /(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/u,
    // `$` begins a formula on GitHub.
    /\$(?=\S)/,
    // A trailing `#` closes a heading.
    /#$/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);

/** Characters that begin a heading, list, quote, table or code block. */
const BLOCK_MARKUP = /^[ \t#>+*=|:-]|(?<=^\d+)[.)]/;

/** Escapes a text for a heading, a list item or a table cell, and puts it on one line. */
export function markdownCell(text: string): string {
  return inline(text.replace(/\s+/g, ' ')).replaceAll('|', '\\|');
}

/**
 * Escapes a text for Markdown, and keeps its lines and paragraphs.
 *
 * @public for optional features
 */
export function markdownParagraphs(text: string): string {
  return text
    .split(/\r\n|\r|\n/)
    .map((line) => inline(line).replace(BLOCK_MARKUP, reference))
    .join('\n');
}

/**
 * Formats a text as a code span for a table cell. Backticks cannot be escaped there, only `|` can. So the span's
 * delimiter is made longer than any run of backticks in the text.
 *
 * @public for optional features
 */
export function markdownCode(text: string): string {
  const line = withoutControls(text.replace(/\s+/g, ' ')).replaceAll('|', '\\|');
  const longest = (line.match(/`+/g) ?? []).reduce((max, run) => Math.max(max, run.length), 0);
  const marks = '`'.repeat(longest + 1);
  return longest === 0 ? `\`${line || ' '}\`` : `${marks} ${line} ${marks}`;
}

/**
 * Undoes the escaping of this file's functions: turns their character references back into characters.
 *
 * @public for optional features
 */
export function unescapeMarkdown(text: string): string {
  return text.replace(/&(?:lt|#(9|[3-9]\d|1[0-2]\d));/g, (_, code?: string) =>
    code === undefined ? '<' : String.fromCharCode(Number(code)),
  );
}

function inline(text: string): string {
  return withoutControls(text).replace(INLINE_MARKUP, reference);
}

/** A file is often printed to a terminal. Joiners and the like stay, because emoji and some scripts need them. */
function withoutControls(text: string): string {
  return text.replace(/[\p{Cc}\p{Bidi_Control}]/gu, visibleText);
}

function reference(sign: string): string {
  return sign === '<' ? '&lt;' : `&#${sign.charCodeAt(0)};`;
}
