/** One row of the payload viewer: a line of the text, or a piece of a long line. */
export interface PayloadLine {
  /** 1-based number of the line in the text; 0 for the continuation of a long one. */
  number: number;
  text: string;
  /** If this row opens an object or array, the index of the row that closes it. */
  foldEnd?: number;
  /** The number of values directly inside the object or array that this row opens. */
  foldCount?: number;
}

/**
 * The maximum length of a row. Longer lines are split, because a browser needs seconds to lay out a line of a million
 * characters.
 */
const MAX_CHARS = 400;

export function linesOf(text: string): PayloadLine[] {
  const lines: PayloadLine[] = [];
  let number = 0;
  for (const line of text.split('\n')) {
    number += 1;
    for (let at = 0; at === 0 || at < line.length; at += MAX_CHARS) {
      lines.push({ number: at === 0 ? number : 0, text: line.slice(at, at + MAX_CHARS) });
    }
  }
  return lines;
}

/**
 * Finds the lines that open an object or array, and sets their `foldEnd` and `foldCount` so that the user can fold
 * them. Mutates and returns `lines`.
 */
export function withFolds(lines: PayloadLine[]): PayloadLine[] {
  const open: { line: PayloadLine; count: number }[] = [];
  lines.forEach((line, index) => {
    if (line.number === 0) return;
    const text = line.text.trim();
    if (/^[\])}]/.test(text)) {
      const begun = open.pop();
      if (begun && begun.count > 0) {
        begun.line.foldEnd = index;
        begun.line.foldCount = begun.count;
      }
    } else {
      const holder = open.at(-1);
      if (holder) holder.count += 1;
    }
    if (/[[({]$/.test(text)) open.push({ line, count: 0 });
  });
  return lines;
}

/** Returns the indexes of the rows to draw, leaving out rows inside folded values. */
export function unfolded(lines: readonly PayloadLine[], folded: ReadonlySet<number>): number[] {
  const shown: number[] = [];
  for (let i = 0; i < lines.length; i += 1) {
    shown.push(i);
    const end = folded.has(i) ? lines[i]?.foldEnd : undefined;
    if (end !== undefined) i = end;
  }
  return shown;
}

export type PieceKind = 'plain' | 'key' | 'string' | 'number' | 'word';

export interface Piece {
  kind: PieceKind;
  text: string;
  isMatch: boolean;
}

const TOKEN =
  /(?<string>"(?:[^"\\]|\\.)*"?)(?<colon>\s*:)?|(?<word>\b(?:true|false|null|undefined)\b)|(?<number>-?\b\d[\d.eE+-]*)/g;

/**
 * Splits a line into parts with the same style.
 *
 * @param search the search text in lower case; empty for none
 */
export function piecesOf(text: string, hasSyntax: boolean, search: string): Piece[] {
  const tokens: { kind: PieceKind; text: string }[] = [];
  let from = 0;
  if (hasSyntax) {
    for (const match of text.matchAll(TOKEN)) {
      const { string, colon, word } = match.groups ?? {};
      if (match.index > from) tokens.push({ kind: 'plain', text: text.slice(from, match.index) });
      if (string === undefined) tokens.push({ kind: word === undefined ? 'number' : 'word', text: match[0] });
      else tokens.push({ kind: colon === undefined ? 'string' : 'key', text: string });
      if (colon !== undefined) tokens.push({ kind: 'plain', text: colon });
      from = match.index + match[0].length;
    }
  }
  if (from < text.length) tokens.push({ kind: 'plain', text: text.slice(from) });
  return search === '' ? tokens.map((token) => ({ ...token, isMatch: false })) : cutAtMatches(tokens, text, search);
}

function cutAtMatches(tokens: readonly { kind: PieceKind; text: string }[], text: string, search: string): Piece[] {
  const pieces: Piece[] = [];
  const lower = text.toLowerCase();
  let at = 0;
  let matchFrom = lower.indexOf(search);
  for (const token of tokens) {
    const end = at + token.text.length;
    while (at < end) {
      const matchEnd = matchFrom + search.length;
      const isMatch = matchFrom >= 0 && at >= matchFrom;
      const next = Math.min(end, matchFrom < 0 ? end : isMatch ? matchEnd : matchFrom);
      pieces.push({ kind: token.kind, text: text.slice(at, next), isMatch });
      at = next;
      if (isMatch && at === matchEnd) matchFrom = lower.indexOf(search, matchEnd);
    }
  }
  return pieces;
}

/**
 * Returns the indexes of the rows with a match, in order.
 *
 * @param search the search text in lower case
 */
export function findRows(lines: readonly PayloadLine[], search: string): number[] {
  if (search === '') return [];
  return lines.flatMap((line, index) => (line.text.toLowerCase().includes(search) ? [index] : []));
}
