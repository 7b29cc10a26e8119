import { requireFileSize, SMALL_FILE } from '#domain/text/file-limit.ts';
import { fileText, savedText } from '#domain/text/file-text.ts';

/**
 * Reads the text of a file that was chosen or dropped.
 *
 * @throws JetlabError `file-too-large`, `file-not-text`
 */
export async function readText(file: File): Promise<string> {
  requireFileSize(file, SMALL_FILE);
  return fileText(file.name, new Uint8Array(await file.arrayBuffer()), TextDecoder);
}

/**
 * Like `readText`, but falls back to Windows-1252 for a file that is not UTF-8, such as a CSV saved by Excel. `remark`
 * is a note for the user about that guess, or `null`.
 */
export async function readSaved(file: File): Promise<{ text: string; remark: string | null }> {
  return savedText(file.name, new Uint8Array(await file.arrayBuffer()), TextDecoder);
}
