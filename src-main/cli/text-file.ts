import { statSync } from 'node:fs';
import { readLimited, unreadable, unwritable, writeWhole } from '#broker/files/index.ts';
import { commandError } from '#domain/command-errors.ts';
import { ANY_FILE, SMALL_FILE, type FileLimit } from '#domain/text/file-limit.ts';
import { fileText, savedText } from '#domain/text/file-text.ts';

/**
 * The text of a file from the command line; `-` is standard input.
 *
 * @throws JetlabError `file-unreadable`, `file-too-large`, `file-not-text`
 */
export function readTextFile(path: string, limit = ANY_FILE): string {
  return fileText(nameOf(path), readBytes(path, limit), TextDecoder);
}

/**
 * Like `readTextFile`, but falls back to Windows-1252, in which Excel and Java may save files. `remark` is a warning
 * about that guess for the user, or `null`.
 *
 * @throws JetlabError `file-unreadable`, `file-too-large`, `file-not-text`
 */
export function readSavedFile(path: string, limit: FileLimit): { text: string; remark: string | null } {
  return savedText(nameOf(path), readBytes(path, limit), TextDecoder);
}

/** The bytes of a file; `-` is standard input. @throws JetlabError `file-unreadable`, `file-too-large` */
export function readBytes(path: string, limit = ANY_FILE): Buffer {
  try {
    return readLimited(path === '-' ? 0 : path, limit, nameOf(path));
  } catch (cause) {
    throw unreadable(path, cause);
  }
}

/** Writes a file whole or not at all. @throws JetlabError `file-unwritable` */
export function writeTextFile(path: string, text: string | readonly string[]): void {
  try {
    writeWhole(path, text);
  } catch (cause) {
    throw unwritable(path, cause);
  }
}

/**
 * Refuses to overwrite an existing file that is not of the kind that the command writes. This protects the user from a
 * typo in an output path.
 *
 * @param kind names the expected kind of file in the error message, such as "a progress file"
 * @throws JetlabError `not-allowed`
 */
export function requireReplaceable(
  path: string,
  kind: string,
  isKind: (text: string) => boolean,
  limit = SMALL_FILE,
): void {
  let hasContent = false;
  try {
    const stats = statSync(path);
    hasContent = stats.isFile() && stats.size > 0;
    if (!hasContent || isKind(readTextFile(path, limit))) return;
  } catch {
    // An empty or missing file may be replaced, and a bad path is reported by the write itself. A file that cannot be
    // read or parsed is refused like a file of another kind.
    if (!hasContent) return;
  }
  throw commandError('not-allowed', {
    reason: `${path} exists, and is not ${kind}`,
    wayOut: 'Nothing was written. Choose another name, or delete that file first.',
  });
}

/**
 * Refuses to overwrite another kind of file with a JUnit or HTML report. If the user forgets the report's file name,
 * the next argument is taken as the report's path.
 *
 * @throws JetlabError `not-allowed`
 */
export function requireReportPath(path: string | undefined): void {
  if (path !== undefined) requireReplaceable(path, 'a report', (text) => text.trimStart().startsWith('<'), ANY_FILE);
}

function nameOf(path: string): string {
  return path === '-' ? 'The standard input' : path;
}
