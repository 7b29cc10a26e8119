import { formatBytes } from '#basics/text/bytes.ts';
import type { FileLimit } from '#basics/text/file-limit.ts';
import { kvError } from './errors.ts';

export const EXPORT_FORMATS = ['json', 'ndjson', 'yaml', 'env'] as const;
export const IMPORT_FORMATS = [...EXPORT_FORMATS, 'properties', 'csv', 'ini'] as const;
type ImportFormat = (typeof IMPORT_FORMATS)[number];

/**
 * The size limit for each format, in bytes. The limit for YAML is low, because parsing complex YAML takes 100 times the
 * size of the text in memory.
 */
const MAX_TEXT: Record<ImportFormat, number> = {
  ndjson: 64_000_000,
  json: 32_000_000,
  yaml: 16_000_000,
  env: 16_000_000,
  properties: 16_000_000,
  csv: 32_000_000,
  ini: 16_000_000,
};

/**
 * Refuses a text that is too long, before it is sent or read.
 *
 * @throws JetlabError `import-invalid`
 */
export function requireImportSize(format: ImportFormat, length: number): void {
  const max = MAX_TEXT[format];
  if (length <= max) return;
  const problem = `it has ${formatBytes(length)}, and the limit is ${formatBytes(max)}. ${splitAdvice(format)}`;
  throw kvError('import-invalid', { format: format.toUpperCase(), problems: [problem] });
}

/**
 * Returns the size limit for reading an import file. It is chosen by the file's name, because the content has not been
 * read yet.
 */
export function importLimit(name: string, format: ImportFormat | null = formatByName(name)): FileLimit {
  // Give a `.json` file the higher NDJSON limit, because it can have one record per line.
  const likely = format === null || format === 'json' ? 'ndjson' : format;
  return { maxBytes: MAX_TEXT[likely], bytesPerCharacter: 3, advice: `${splitAdvice(likely)}.` };
}

/** Returns the advice for a text that is too large to import, as a sentence without its full stop. */
export function splitAdvice(format: ImportFormat): string {
  const split = 'Split it into smaller files between two keys, and take them one after the other';
  return format === 'ndjson' ? split : `${split}. NDJSON can have ${formatBytes(MAX_TEXT.ndjson)}`;
}

const NAMES: readonly (readonly [ImportFormat, RegExp])[] = [
  ['ndjson', /\.(ndjson|jsonl)$/i],
  ['json', /\.json$/i],
  ['yaml', /\.ya?ml$/i],
  ['properties', /\.properties$/i],
  ['csv', /\.(csv|tsv)$/i],
  ['ini', /\.(ini|cfg)$/i],
  ['env', /(^|[./\\])env$|\.env(\.|$)/i],
];

/** Detects the format of a file from its text and name; `null` if neither shows it. */
export function importFormatOf(name: string, text: string): ImportFormat | null {
  const named = formatByName(name);
  if (named !== null && named !== 'json' && named !== 'ndjson') return named;
  const start = text.trimStart();
  if (/^\[[^\]"{}\n]+\]\s*\n(?:\s*[#;].*\n|\s*\n)*\s*[\w.-]+\s*[=:]/.test(start)) return 'ini';
  if (!/^[{[]/.test(start)) return named ?? (/^"?key"?[,;\t|]/i.test(start) ? 'csv' : null);
  // Check for NDJSON whatever the file name, because programs also write one record per line into .json files.
  const [first = '', next = ''] = start.split(/\s*[\r\n]+\s*/, 2);
  const isRecord = /^\{.*"key"\s*:.*\}$/i.test(first) && named !== 'json';
  const isLine = /^\{.*\}$/.test(first) && (next.startsWith('{') || isRecord);
  return isLine || (named === 'ndjson' && first !== '{' && first !== '[') ? 'ndjson' : 'json';
}

function formatByName(name: string): ImportFormat | null {
  return NAMES.find(([, pattern]) => pattern.test(name))?.[0] ?? null;
}
