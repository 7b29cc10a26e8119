/**
 * The part of the nats-server.conf grammar that Jetlab writes (conf/lex.go): maps in braces, lists in brackets, and
 * values that are quoted strings, whole numbers or booleans.
 */
export type ConfValue = string | number | boolean | ConfValue[] | ConfMap;
export interface ConfMap {
  [key: string]: ConfValue;
}

/** Renders a map as the text of a configuration file: one key per line, nested maps indented by two spaces. */
export function confText(map: ConfMap): string {
  return entries(map, '');
}

/**
 * Returns the text as a double-quoted string. The lexer of nats-server accepts only the escapes \\ \" \t \n \r and
 * \xHH. UTF-8 needs no escape. In quotes, `$name` is not a variable and `1k` is not a number.
 */
export function quote(text: string): string {
  return `"${Array.from(text, escape).join('')}"`;
}

const shortEscapes: Record<string, string> = { '\\': '\\\\', '"': '\\"', '\t': '\\t', '\n': '\\n', '\r': '\\r' };

function escape(character: string): string {
  const short = shortEscapes[character];
  if (short !== undefined) return short;
  const code = character.codePointAt(0) ?? 0;
  const isControl = code < 0x20 || code === 0x7f;
  return isControl ? `\\x${code.toString(16).padStart(2, '0')}` : character;
}

function entries(map: ConfMap, indent: string): string {
  return Object.entries(map)
    .map(([key, value]) => `${indent}${keyText(key)}${separator(value)}${valueText(value, indent)}\n`)
    .join('');
}

/**
 * Quotes a key that is not a plain word, such as a subject. The lexer accepts no escapes in a key, so a key that
 * contains `"` gets single quotes.
 */
function keyText(key: string): string {
  if (/^[A-Za-z_][A-Za-z0-9_]*$/.test(key)) return key;
  return key.includes('"') ? `'${key}'` : `"${key}"`;
}

function separator(value: ConfValue): string {
  return typeof value === 'object' && !Array.isArray(value) ? ' ' : ': ';
}

function valueText(value: ConfValue, indent: string): string {
  if (typeof value === 'string') return quote(value);
  if (typeof value !== 'object') return String(value);
  const inner = `${indent}  `;
  if (!Array.isArray(value)) return `{\n${entries(value, inner)}${indent}}`;
  return `[\n${value.map((item) => `${inner}${valueText(item, inner)}\n`).join('')}${indent}]`;
}
