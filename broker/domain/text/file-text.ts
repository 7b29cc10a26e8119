import { isJetlabError } from '#domain/errors.ts';
import { fileError } from './file-errors.ts';
import { ANY_FILE, requireFileSize } from './file-limit.ts';

/**
 * The type of the `TextDecoder` class. The class exists in Node and browsers, but `broker/domain` is compiled without
 * their types.
 */
export type Decoder = new (encoding: string, options: { fatal: boolean }) => { decode(bytes: Uint8Array): string };

/**
 * Decodes a user's file as UTF-8, or as UTF-16, which Windows PowerShell writes when output is redirected with `>`.
 * Removes a byte order mark. Throws for any other encoding, because the text would be wrong.
 *
 * @param name of the file, for the error
 * @throws JetlabError `file-too-large`, `file-not-text`
 */
export function fileText(name: string, bytes: Uint8Array, Text: Decoder): string {
  // Apply this limit in addition to any limit of the caller, because a JavaScript string cannot hold much more.
  requireFileSize({ name, size: bytes.length }, ANY_FILE);
  const encoding = encodingOf(bytes);
  try {
    return new Text(encoding, { fatal: true }).decode(bytes);
  } catch (cause) {
    const shown = new Text(encoding, { fatal: false }).decode(bytes);
    const line = shown.slice(0, shown.indexOf('\uFFFD')).split('\n').length;
    throw fileError('file-not-text', { name, line }, { cause });
  }
}

/**
 * Like `fileText`, but falls back to Windows-1252. Excel on Windows saves CSV in the regional encoding, and Java reads
 * `.properties` as Latin-1. If Jetlab had to guess the encoding, `remark` says so and quotes a word for the user to
 * check. Otherwise it is `null`.
 *
 * @throws JetlabError `file-too-large`, `file-not-text`
 */
export function savedText(name: string, bytes: Uint8Array, Text: Decoder): { text: string; remark: string | null } {
  try {
    return { text: fileText(name, bytes, Text), remark: null };
  } catch (error) {
    if (!isJetlabError(error, 'file-not-text') || bytes.includes(0)) throw error;
    const text = new Text('windows-1252', { fatal: false }).decode(bytes);
    if (/\.properties$/i.test(name)) return { text, remark: null };
    const word = /[\p{L}\p{N}]*[^\p{ASCII}][\p{L}\p{N}]*/u.exec(text)?.[0] ?? '';
    return { text, remark: `The file is not UTF-8. Jetlab read it as Windows-1252. Check a word: ${word}.` };
  }
}

/**
 * Detects the encoding from the byte order mark. Without a mark, a zero byte in exactly one of the first two bytes
 * means UTF-16.
 */
export function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== undefined && second !== 0)) return 'utf-16be';
  return 'utf-8';
}
