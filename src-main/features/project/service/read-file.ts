import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { readLimited, unreadable } from '#basics/node/files/index.ts';
import { fileError } from '#basics/text/file-errors.ts';
import { SMALL_FILE, type FileLimit } from '#basics/text/file-limit.ts';
import { fileText, lossyText } from '#basics/text/file-text.ts';

const HEAD_BYTES = 65_536;

/**
 * The size of a regular file. Refuses a pipe or a device, because opening one can block the host.
 *
 * @throws JetlabError `file-unreadable`
 */
export function regularFileSize(path: string): number {
  const stats = naming(path, () => statSync(path, { throwIfNoEntry: false }));
  if (stats?.isFile()) return stats.size;
  const kind = stats?.isDirectory() ? 'a folder' : 'a pipe or a device';
  throw fileError('file-unreadable', {
    path,
    reason: stats ? `it is ${kind}, not a file` : 'there is no such file',
  });
}

/** The bytes of a project's file. @throws JetlabError `file-unreadable`, `file-too-large` */
export function readBytes(path: string, limit: FileLimit): Buffer {
  regularFileSize(path);
  return naming(path, () => readLimited(path, limit));
}

/** The text of a project's file. @throws JetlabError `file-unreadable`, `file-too-large`, `file-not-text` */
export function readText(path: string, limit = SMALL_FILE): string {
  return fileText(path, readBytes(path, limit));
}

/**
 * Returns the text of a file if `isWanted` accepts it, and otherwise `null`. A file over the size limit is first judged
 * by its beginning, so that a large data file next to requests and mocks causes no error.
 *
 * @throws JetlabError like `readText`
 */
export function readTextIf(path: string, isWanted: (text: string) => boolean): string | null {
  if (regularFileSize(path) > SMALL_FILE.maxBytes) {
    const head = readHead(path);
    if (!isWanted(lossyText(head))) return null;
  }
  const text = readText(path);
  return isWanted(text) ? text : null;
}

/** The first 64 KiB of a regular file. @throws JetlabError `file-unreadable` */
export function readHead(path: string): Buffer {
  return naming(path, () => {
    const descriptor = openSync(path, 'r');
    try {
      const head = Buffer.alloc(HEAD_BYTES);
      return head.subarray(0, readSync(descriptor, head));
    } finally {
      closeSync(descriptor);
    }
  });
}

function naming<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    throw unreadable(path, cause);
  }
}
