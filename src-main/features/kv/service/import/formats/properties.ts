import { encode, type ParsedKey, type ParsedText } from '../parsed-key.ts';
import { withoutRepeats } from './nested.ts';

const PAIR = /^((?:\\.|[^\\=:\s])*)\s*[=:]?\s*(.*)$/su;
const ESCAPES: Record<string, string> = { n: '\n', r: '\r', t: '\t', f: '\f' };

/**
 * Parses the format of `java.util.Properties`: `name=value`, `name: value`, comments with # or !, continued lines, and
 * escapes such as `\u00fc`.
 */
export function parseProperties(text: string): ParsedText {
  const keys: ParsedKey[] = [];
  const lines = text.split(/\r\n|\r|\n/);
  for (let i = 0; i < lines.length; i += 1) {
    const number = i + 1;
    let part = (lines[i] ?? '').trimStart();
    if (part === '' || /^[#!]/.test(part)) continue;
    const parts: string[] = [];
    // An odd number of backslashes at the end continues the line.
    while (/(?<!\\)(?:\\\\)*\\$/.test(part)) {
      parts.push(part.slice(0, -1));
      part = (lines[(i += 1)] ?? '').trimStart();
    }
    const line = [...parts, part].join('');
    const [, name = '', value = ''] = PAIR.exec(line) ?? [];
    const wrong = /(?<!\\)(?:\\\\)*\\u(?![\da-f]{4})/i.test(line);
    const problem = wrong ? { problem: '\\u needs four hexadecimal digits', isUnclear: true } : {};
    keys.push({ key: unescaped(name), does: 'put', value: encode(unescaped(value)), line: number, ...problem });
  }
  return { keys: withoutRepeats(keys), remarks: [] };
}

function unescaped(text: string): string {
  return text.replace(/\\(?:u([\da-f]{4})|(.))/gisu, (_, code: string | undefined, letter: string) =>
    code === undefined ? (ESCAPES[letter] ?? letter) : String.fromCharCode(Number.parseInt(code, 16)),
  );
}
