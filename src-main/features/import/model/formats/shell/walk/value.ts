import type { Remark } from '../../../remarks/remark.ts';

/** A part of a text that a script puts together. */
export interface Piece {
  /** For an open piece, how the script writes it: `$REGION`. */
  text: string;
  /** Set if only running the script shows the text. `environment` if the script never sets it. */
  open?: 'environment' | 'script';
  /** What Jetlab assumes for it. The account has that only if the piece ends up in the design. */
  doubt?: Remark;
  /** The line at which it begins, if it is a here-document. */
  line?: number;
}

export type Value = readonly Piece[];

/** What a program prints, or makes of a file. */
export const UNKNOWN_OUTPUT: Piece = { text: '$(…)', open: 'script' };

export const known = (text: string): Value => [{ text }];

export const unknown = (text: string, open: Piece['open'] = 'script'): Value => [{ text, open }];

export const textOf = (value: Value): string => value.map(({ text }) => text).join('');

export const isOpen = (value: Value): boolean => value.some(({ open }) => open !== undefined);

/** Whether a condition can be decided by the value. One that rests on a default can turn out otherwise. */
export const isCertain = (value: Value): boolean => value.every(({ open, doubt }) => !open && !doubt);

/** How a script writes the open pieces of some values, the longest first. */
export function openTexts(values: readonly Value[]): string[] {
  const texts = new Set(values.flat().flatMap(({ text, open }) => (open && text !== '' ? text : [])));
  return [...texts].toSorted((a, b) => b.length - a.length);
}

/** What Jetlab assumes for some values. A doubt without a line of its own gets the given one. */
export function doubtsOf(values: readonly Value[], line: number): Remark[] {
  return values.flat().flatMap(({ doubt }) => (doubt ? { ...doubt, line: doubt.line ?? line } : []));
}

/** A text that is computed from other values, and has their doubts. */
export function derived(text: string, ...from: Value[]): Value {
  const doubts = new Set(from.flat().flatMap(({ doubt }) => doubt ?? []));
  return [{ text }, ...Array.from(doubts, (doubt) => ({ text: '', doubt }))];
}

export function joinValues(values: readonly Value[], separator: string): Value {
  return values.flatMap((value, at) => (at === 0 ? value : [{ text: separator }, ...value]));
}

/** Splits at each match in the known pieces. The doubts of the value go with every part. */
export function splitValue(value: Value, separator: RegExp): Value[] {
  const parts: Piece[][] = [[]];
  for (const piece of value)
    for (const [at, text] of (piece.open ? [piece.text] : piece.text.split(separator)).entries()) {
      if (at > 0) parts.push([]);
      parts.at(-1)?.push({ ...piece, text });
    }
  const doubts = derived('', value).slice(1);
  return parts.length === 1 ? parts : parts.map((part) => [...part, ...doubts]);
}

/** Removes a match at the end of a value. */
export function trimEnd(value: Value, end: RegExp): Value {
  const last = value.findLastIndex(({ text, open }) => open !== undefined || text.replace(end, '') !== '');
  return value.map((piece, at) => (at < last || piece.open ? piece : { ...piece, text: piece.text.replace(end, '') }));
}
