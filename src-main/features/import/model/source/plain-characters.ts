import { remark, type Remark } from '../remarks/remark.ts';

/** What copying and saving leave in a text: how to clean it, and what the account says about that. */
const CLEANINGS: readonly [
  clean: (text: string) => string,
  code: 'joined-accents' | 'no-break-spaces' | 'zero-width-spaces',
][] = [
  [(text) => text.normalize('NFC'), 'joined-accents'],
  [(text) => text.replaceAll('\u00a0', ' '), 'no-break-spaces'],
  [(text) => text.replaceAll(/[\u200b\ufeff]/g, ''), 'zero-width-spaces'],
];

/** Replaces the characters that look like plain ones or are invisible, and unifies the line ends. */
export function plainCharacters(text: string): string {
  return CLEANINGS.reduce((plain, [clean]) => clean(plain), text.replaceAll(/\r\n?/g, '\n'));
}

/** Names the lines that `plainCharacters` changes. A server tells subjects apart by such characters. */
export function changedCharacters(given: string): Remark[] {
  const text = given.replace(/^\ufeff/, '');
  return CLEANINGS.flatMap(([clean, code]) => {
    if (clean(text) === text) return [];
    const lines = text.split(/\r\n?|\n/).flatMap((line, at) => (clean(line) === line ? [] : at + 1));
    return { ...remark(code, null), places: lines.map((line) => ({ part: '', line })) };
  });
}
