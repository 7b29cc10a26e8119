import { formatLines } from '../remarks/format-lines.ts';
import { changed, type Remark } from '../remarks/remark.ts';

/** What copying and saving leave in a text: how to clean it, and what the account says about that. */
const CLEANINGS: readonly [clean: (text: string) => string, sentence: string][] = [
  [(text) => text.normalize('NFC'), 'Jetlab joins letters with their accents (Unicode NFC), which changes their bytes'],
  [(text) => text.replaceAll('\u00a0', ' '), 'Jetlab reads no-break spaces as spaces'],
  [(text) => text.replaceAll(/[\u200b\ufeff]/g, ''), 'Jetlab removes zero-width spaces'],
];

/** Replaces the characters that look like plain ones or are invisible, and unifies the line ends. */
export function plainCharacters(text: string): string {
  return CLEANINGS.reduce((plain, [clean]) => clean(plain), text.replaceAll(/\r\n?/g, '\n'));
}

/** Names the lines that `plainCharacters` changes. A server tells subjects apart by such characters. */
export function changedCharacters(given: string): Remark[] {
  const text = given.replace(/^\ufeff/, '');
  return CLEANINGS.flatMap(([clean, sentence]) => {
    if (clean(text) === text) return [];
    const lines = text.split(/\r\n?|\n/).flatMap((line, at) => (clean(line) === line ? [] : at + 1));
    return changed(`${sentence} (${formatLines(new Set(lines))}).`);
  });
}
