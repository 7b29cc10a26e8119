import { readLimited, unreadable } from '#basics/node/files/index.ts';
import { ANY_FILE } from '#basics/text/file-limit.ts';
import { fileText } from '#basics/text/file-text.ts';

/**
 * The text of a file from the command line; `-` is standard input.
 *
 * @throws JetlabError `file-unreadable`, `file-too-large`, `file-not-text`
 */
export function readTextFile(path: string, limit = ANY_FILE): string {
  return fileText(nameOf(path), readBytes(path, limit));
}

/** The bytes of a file; `-` is standard input. @throws JetlabError `file-unreadable`, `file-too-large` */
export function readBytes(path: string, limit = ANY_FILE): Buffer {
  try {
    return readLimited(path === '-' ? 0 : path, limit, nameOf(path));
  } catch (cause) {
    throw unreadable(path, cause);
  }
}

function nameOf(path: string): string {
  return path === '-' ? 'The standard input' : path;
}
