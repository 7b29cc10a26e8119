import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { fileError } from './file-errors.ts';
import { ANY_FILE, requireFileSize } from './file-limit.ts';

/** Node and browsers have this class, but this folder is compiled without their types. */
declare const TextDecoder: new (encoding: string, options: { fatal: boolean }) => { decode(bytes: Uint8Array): string };

/** UTF-8, or the UTF-16 that a byte order mark names. Windows PowerShell writes that. */
export function encodingOf(bytes: Uint8Array): string {
  return getBOMEncoding(bytes) ?? 'utf-8';
}

/**
 * Decodes a user's file, without its byte order mark.
 *
 * @param name of the file, for the error
 * @throws JetlabError `file-too-large`; `file-not-text` for any other encoding, because the text would be wrong
 */
export function fileText(name: string, bytes: Uint8Array): string {
  // Apply this limit in addition to any limit of the caller, because a JavaScript string cannot hold much more.
  requireFileSize({ name, size: bytes.length }, ANY_FILE);
  try {
    const text = new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
    // UTF-16 without a byte order mark is valid UTF-8, with zeros between its letters.
    if (!text.slice(0, 2).includes('\0')) return text;
  } catch {
    // The error below names the line.
  }
  const shown = lossyText(bytes);
  const line = shown.slice(0, Math.max(0, shown.indexOf('\uFFFD'))).split('\n').length;
  throw fileError('file-not-text', { name, line });
}

/** Like `fileText`, with U+FFFD for bytes that are not valid. Only to look at a text, never to keep it. */
export function lossyText(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes), { fatal: false }).decode(bytes);
}
