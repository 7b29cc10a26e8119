import { opendirSync, statSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { DESIGN_FILE } from '#basics/text/file-limit.ts';
import { readBytes } from '#cli/text-file.ts';
import {
  isToolEntry,
  MAX_BYTES,
  MAX_TOTAL_BYTES,
  MAX_FILES,
  skippedByName,
  type GivenFile,
} from '../model/files/given-file.ts';

/**
 * Reads the file or folder at `path`; `-` is standard input. If the folder has more than `MAX_FILES` files, returns
 * `MAX_FILES + 1` of them, so that the caller can detect that there are too many.
 *
 * @throws JetlabError `file-unreadable`
 */
export function readGivenFiles(path: string): GivenFile[] {
  if (path === '-' || statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true)
    return [{ path: basename(path), bytes: readBytes(path, DESIGN_FILE) }];
  let rest = MAX_TOTAL_BYTES;
  return entriesIn(path, []).map(({ file, skipped }) => {
    if (skipped) return { path: nameIn(path, file), bytes: null, skipped };
    const { size } = statSync(file);
    const isRead = size <= Math.min(MAX_BYTES, rest);
    if (isRead) rest -= size;
    return { path: nameIn(path, file), bytes: isRead ? readBytes(file) : null };
  });
}

type Entry = { file: string } & Pick<GivenFile, 'skipped'>;

function entriesIn(folder: string, found: Entry[]): Entry[] {
  const open = opendirSync(folder);
  try {
    for (let dirent = open.readSync(); dirent !== null && found.length <= MAX_FILES; dirent = open.readSync()) {
      const file = join(folder, dirent.name);
      if (isToolEntry(dirent.name)) continue;
      const skipped = skippedByName(dirent.name);
      if (skipped) found.push({ file, skipped });
      else if (dirent.isSymbolicLink()) found.push({ file, skipped: 'link' });
      else if (dirent.isDirectory()) entriesIn(file, found);
      else if (dirent.isFile()) found.push({ file });
    }
  } finally {
    open.closeSync();
  }
  return found;
}

function nameIn(root: string, path: string): string {
  return relative(root, path).replaceAll(sep, '/');
}
