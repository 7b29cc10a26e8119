import { requireFileSize, SMALL_FILE } from '#basics/text/file-limit.ts';
import { fileText } from '#basics/text/file-text.ts';

/**
 * Reads the text of a file that was chosen or dropped.
 *
 * @throws JetlabError `file-too-large`, `file-not-text`
 */
export async function readText(file: File, limit = SMALL_FILE): Promise<string> {
  requireFileSize(file, limit);
  return fileText(file.name, new Uint8Array(await file.arrayBuffer()));
}
