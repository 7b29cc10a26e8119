import { formatCount } from '#basics/text/count.ts';
import { encode, type ParsedKey, type ParsedText } from '../parsed-key.ts';

const LINE = /^\s*(?:export\s+)?([^\s=]+)\s*=(\s*)(.*)$/s;
const LINE_END = /\r\n|\r|\n/g;
/** The maximum number of names listed in one remark. */
const MAX_NAMED = 20;
const ESCAPES: Record<string, string> = { n: '\n', r: '\r', t: '\t', '"': '"', '\\': '\\', $: '$', '`': '`' };

/**
 * Parses `NAME=value` lines in the format of dotenv. Supports `#` comments, quotes, escapes in double quotes, and
 * quoted values that span several lines.
 */
export function parseEnv(text: string): ParsedText {
  const keys: ParsedKey[] = [];
  const lines = text.split(LINE_END);
  const ends = text.match(LINE_END) ?? [];
  for (let i = 0; i < lines.length; i += 1) {
    const line = lines[i] ?? '';
    const number = i + 1;
    if (/^\s*(#|$)/.test(line)) continue;
    const match = LINE.exec(line);
    if (match === null) {
      const problem = 'Write NAME=value on this line.';
      keys.push({ key: `line ${number}`, does: 'put', value: new Uint8Array(0), line: number, problem });
      continue;
    }
    const key = match[1] ?? '';
    const raw = match[3] ?? '';
    const quote = /^["'`]/.exec(raw)?.[0];
    if (quote === undefined) {
      keys.push({ key, does: 'put', value: encode(withoutComment(`${match[2]}${raw}`).trim()), line: number });
      continue;
    }
    const written = [raw];
    let isClosed = hasQuote(raw.slice(1), quote);
    for (; !isClosed && i + 1 < lines.length; i += 1) {
      const next = lines[i + 1] ?? '';
      written.push(next);
      isClosed = hasQuote(next, quote);
    }
    if (!isClosed) {
      keys.push({
        key,
        does: 'put',
        value: new Uint8Array(0),
        line: number,
        problem: `The closing ${quote} is missing.`,
      });
      continue;
    }
    // If the value's last line ends in CRLF, the file was saved on Windows, so convert each line break in the value to
    // LF. Otherwise keep the line breaks as they are.
    const endOf = (at: number): string => (ends[i] === '\n' ? (ends[number - 1 + at] ?? '') : '\n');
    const whole = written.map((item, at) => item + endOf(at)).join('');
    const inner = whole.slice(1, closingQuote(whole, quote));
    const value = quote === '"' ? inner.replace(/\\(.)/gs, (whole, letter: string) => ESCAPES[letter] ?? whole) : inner;
    keys.push({ key, does: 'put', value: encode(value), line: number });
  }
  const last = new Map(keys.map((key) => [key.key, key]));
  const repeated = [...new Set(keys.filter((key) => last.get(key.key) !== key).map(({ key }) => key))];
  const more = repeated.length > MAX_NAMED ? ` and ${formatCount(repeated.length - MAX_NAMED)} more` : '';
  const named = `${repeated.slice(0, MAX_NAMED).join(', ')}${more}`;
  const remark = `These names have several values, and the last one counts: ${named}.`;
  return { keys, remarks: repeated.length === 0 ? [] : [remark] };
}

function withoutComment(raw: string): string {
  const comment = raw.search(/(?<=\s)#/);
  return comment === -1 ? raw : raw.slice(0, comment).trimEnd();
}

/**
 * Returns the position of the quote that ends a value: the first quote that is followed by nothing, or only by a
 * comment. If there is none, returns the last quote, so that quoted JSON stays whole, as with dotenv.
 */
function closingQuote(text: string, quote: string): number {
  const plain = quote === '"' ? text.replaceAll(/\\./gs, '__') : text;
  const first = plain.slice(1).search(new RegExp(`${quote}(?:[ \\t]+#.*)?\\s*$`));
  return first === -1 ? text.lastIndexOf(quote) : first + 1;
}

/** Whether a line contains the quote character, not escaped by a backslash. */
function hasQuote(line: string, quote: string): boolean {
  return (quote === '"' ? line.replace(/\\./g, '') : line).includes(quote);
}

/**
 * Returns the `NAME=value` line for a key, or the reason why the key cannot be exported. A shell that sources the line
 * gets the value unchanged and executes nothing in it. Line breaks are written literally, because a shell does not
 * expand the escape sequence for them.
 */
export function envOf(key: string, value: string | null): { line: string } | { reason: string } {
  if (value === null) return { reason: 'its value is not text' };
  if (!/^[\w.-]+$/.test(key)) return { reason: 'its name is not a valid name of a variable' };
  if (value.includes('\0')) return { reason: 'its value has a NUL character, which a variable cannot hold' };
  const escaped = value.replace(/[\\"$`]/g, String.raw`\$&`);
  // Use single quotes if the value would need backslash escapes and has no single quote, because dotenv libraries
  // disagree about backslashes in double quotes.
  return { line: escaped === value || value.includes("'") ? `${key}="${escaped}"\n` : `${key}='${value}'\n` };
}
