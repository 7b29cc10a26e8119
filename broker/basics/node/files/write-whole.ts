import {
  accessSync,
  chmodSync,
  closeSync,
  constants,
  fsyncSync,
  lstatSync,
  openSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
  type Stats,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { moveNow } from './move.ts';

/**
 * Whether a path names an open file descriptor, such as /dev/stdout. It can lead to a regular file that the shell has
 * opened, which must be appended to and not replaced.
 */
export function isDescriptor(path: string): boolean {
  return /^\/(?:dev\/(?:std(?:in|out|err)|fd\/\d+)|proc\/[^/]+\/fd\/\d+)$/.test(path);
}

/**
 * Writes a user's file through a temporary file beside it. After an error, such as a full disk, there is no partial
 * file, and an existing file is unchanged. Follows symbolic links, and keeps the mode of an existing file.
 *
 * @param content can be a list of texts, for content that is too long for one string
 * @throws the errors of the file system as they are
 */
export function writeWhole(path: string, content: string | Uint8Array | readonly string[]): void {
  const parts = typeof content === 'string' || content instanceof Uint8Array ? [content] : content;
  const earlier = statSync(path, { throwIfNoEntry: false });
  const isSpecial = earlier ? !earlier.isFile() : lstatSync(path, { throwIfNoEntry: false }) !== undefined;
  if (isDescriptor(path)) return writeParts(path, parts, { flags: 'a' });
  if (isSpecial) return writeParts(path, parts);
  const target = earlier ? realpathSync(path) : path;
  // Checks the write permission first, because the rename would replace even a read-only file.
  if (earlier) accessSync(target, constants.W_OK);
  const draft = join(dirname(target), `.jetlab-${process.pid}-${Date.now().toString(36)}.part`);
  try {
    writeParts(draft, parts, { flags: 'wx', mode: earlier ? 0o600 : 0o666 });
    if (earlier) chmodSync(draft, earlier.mode);
    if (!earlier || isReplaceable(earlier, statSync(draft))) return moveNow(draft, target);
  } catch (error) {
    if (!earlier || !forbidsReplacing(error)) throw error;
  } finally {
    rmSync(draft, { force: true });
  }
  writeParts(target, parts);
}

function writeParts(path: string, parts: readonly (string | Uint8Array)[], { flags = 'w', mode = 0o666 } = {}): void {
  const descriptor = openSync(path, flags, mode);
  try {
    for (const part of parts) writeFileSync(descriptor, part);
    // Syncs, because some file systems report a full disk only at fsync. Only a newly created file is synced: an
    // existing path may be a device that does not support fsync.
    if (flags === 'wx') fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Whether `draft` can be renamed over the existing file, `earlier`. That requires the same owner and group, and that
 * the existing file has no other hard links.
 */
function isReplaceable(earlier: Stats, draft: Stats): boolean {
  return earlier.nlink === 1 && earlier.uid === draft.uid && earlier.gid === draft.gid;
}

/**
 * Whether the error means that no file can be created in the folder, or that the file is a mount point, as in a
 * container.
 */
function forbidsReplacing(error: unknown): boolean {
  return ['EACCES', 'EPERM', 'EBUSY', 'EROFS'].includes((error as NodeJS.ErrnoException).code ?? '');
}
