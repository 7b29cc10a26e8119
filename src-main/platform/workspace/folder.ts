import { accessSync, constants, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { workspaceError } from '#basics/errors/workspace-errors.ts';
import { isDiskFull } from '#basics/errors/workspace-errors.ts';

/**
 * Creates the folder if necessary, and checks that it is writable by writing a test file. Reading the permission bits
 * would not be reliable, because of read-only mounts, ACLs and root. Throws `workspace-not-writable` or `disk-full`.
 */
export function ensureWritableFolder(path: string): void {
  const probe = join(path, `.write-probe-${process.pid}`);
  try {
    mkdirSync(path, { recursive: true, mode: 0o700 });
    writeFileSync(probe, '');
    rmSync(probe, { force: true });
  } catch (error) {
    if (isDiskFull(error)) throw workspaceError('disk-full', { path }, { cause: error });
    throw workspaceError('workspace-not-writable', { path, reason: reasonOf(error) }, { cause: error });
  }
}

/** Throws `workspace-not-writable` if the path exists, but not as a file that Jetlab may read and write. */
export function requireUsableFile(path: string): void {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) return;
  if (!found.isFile()) throw workspaceError('workspace-not-writable', { path, reason: 'it is not a file' });
  try {
    accessSync(path, constants.R_OK | constants.W_OK);
  } catch (error) {
    throw workspaceError('workspace-not-writable', { path, reason: reasonOf(error) }, { cause: error });
  }
}

function reasonOf(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  switch (code) {
    case 'EACCES':
    case 'EPERM':
      return 'permission denied';
    case 'EROFS':
      return 'the file system is read-only';
    case 'ENOTDIR':
    case 'EEXIST':
      return 'a file is in the way';
    default:
      return error instanceof Error ? error.message : String(error);
  }
}
