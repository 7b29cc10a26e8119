/**
 * A part of a text: either ordinary text that is safe to show, or a single character that would hide, reorder or
 * control the text around it.
 */
export type TextPart = { kind: 'text'; text: string } | { kind: 'hidden'; text: string; label: string; name: string };

/**
 * Splits untrusted text into ordinary parts and hidden characters, so that a screen can show a label for each hidden
 * one. Names, subjects, headers and payloads can all contain them.
 */
export function visibleParts(text: string): TextPart[] {
  const parts: TextPart[] = [];
  let from = 0;
  for (const match of text.matchAll(HIDDEN)) {
    const [found] = match;
    if (match.index > from) parts.push({ kind: 'text', text: text.slice(from, match.index) });
    parts.push({ kind: 'hidden', text: found, ...describe(found.codePointAt(0) ?? 0) });
    from = match.index + found.length;
  }
  if (from < text.length || parts.length === 0) parts.push({ kind: 'text', text: text.slice(from) });
  return parts;
}

export function hasHidden(text: string): boolean {
  return text.search(HIDDEN) >= 0;
}

/**
 * Returns the text with each hidden character replaced by its label in brackets. For places without markup:
 * titles, accessible names, announcements.
 */
export function visibleText(text: string): string {
  return text.replace(HIDDEN, (found) => `[${describe(found.codePointAt(0) ?? 0).label}]`);
}

/** Like `visibleText`, and a line feed gets its label too, so that no text can begin a line of its own. */
export function visibleLine(text: string): string {
  return visibleText(text).replaceAll('\n', '[LF]');
}

/** Escapes the hidden characters that `JSON.stringify` leaves as they are. The JSON keeps its value. */
export function visibleJson(json: string): string {
  const escape = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return json.replace(HIDDEN, (found) => found.split('').map(escape).join(''));
}

/*
 * The ranges of hidden characters, each as its first and last code point: control characters except tab and line feed,
 * soft hyphen, zero width, bidirectional marks, overrides and isolates (Unicode TR 9), fillers, separators, interlinear
 * and tag characters.
 */
const RANGES: readonly (readonly [number, number])[] = [
  [0x00, 0x08],
  [0x0b, 0x1f],
  [0x7f, 0x9f],
  [0xad, 0xad],
  [0x034f, 0x034f],
  [0x061c, 0x061c],
  [0x115f, 0x1160],
  [0x17b4, 0x17b5],
  [0x180b, 0x180e],
  [0x200b, 0x200f],
  [0x2028, 0x202e],
  [0x2060, 0x206f],
  [0x3164, 0x3164],
  [0xfeff, 0xfeff],
  [0xffa0, 0xffa0],
  [0xfff9, 0xfffb],
  [0xe0000, 0xe007f],
];
const ranges = RANGES.map(([first, last]) => `\\u{${first.toString(16)}}-\\u{${last.toString(16)}}`);
/** Matches a hidden character: one in `RANGES`, or an unpaired surrogate. */
const HIDDEN = new RegExp(`[${ranges.join('')}\\p{Surrogate}]`, 'gu');

function describe(code: number): { label: string; name: string } {
  const control = code < 0x20 ? C0[code] : code === 0x7f ? 'DEL' : undefined;
  const point = `U+${code.toString(16).toUpperCase().padStart(4, '0')}`;
  if (control !== undefined) return { label: control, name: `control character ${control}, ${point}` };
  const name = NAMES[code];
  return { label: point, name: name === undefined ? `hidden character ${point}` : `${name}, ${point}` };
}

const C0 = [
  'NUL',
  'SOH',
  'STX',
  'ETX',
  'EOT',
  'ENQ',
  'ACK',
  'BEL',
  'BS',
  'HT',
  'LF',
  'VT',
  'FF',
  'CR',
  'SO',
  'SI',
  'DLE',
  'DC1',
  'DC2',
  'DC3',
  'DC4',
  'NAK',
  'SYN',
  'ETB',
  'CAN',
  'EM',
  'SUB',
  'ESC',
  'FS',
  'GS',
  'RS',
  'US',
];

const NAMES: Record<number, string> = {
  0xad: 'soft hyphen',
  0x061c: 'arabic letter mark',
  0x200b: 'zero width space',
  0x200c: 'zero width non-joiner',
  0x200d: 'zero width joiner',
  0x200e: 'left-to-right mark',
  0x200f: 'right-to-left mark',
  0x2028: 'line separator',
  0x2029: 'paragraph separator',
  0x202a: 'left-to-right embedding',
  0x202b: 'right-to-left embedding',
  0x202c: 'end of embedding or override',
  0x202d: 'left-to-right override',
  0x202e: 'right-to-left override',
  0x2060: 'word joiner',
  0x2066: 'left-to-right isolate',
  0x2067: 'right-to-left isolate',
  0x2068: 'first strong isolate',
  0x2069: 'end of isolate',
  0xfeff: 'byte order mark',
};
