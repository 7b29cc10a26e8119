import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { replaceFile } from '#basics/node/files/index.ts';
import { FolderGuard, isBelow, realPathOf } from '#platform/workspace/files/folder-guard.ts';
import { nameIn } from '../request/request-files.ts';

/**
 * Maps each allowed path, as the project names it, to its real path. So a symbolic link is no longer allowed once its
 * target changes.
 */
const AllowedFiles = z.record(z.string(), z.string());

/** Returns the path of the file that lists what the host may read outside the project's folder. */
export function allowedFilesPath(workspace: string): string {
  return join(workspace, 'allowed-files.json');
}

/**
 * Returns the guard that limits which files the host reads without a command from the user. It allows the files in the
 * project's folder, and files that were explicitly allowed.
 */
export function projectGuard(workspace: string, folder: string): FolderGuard {
  return new FolderGuard(folder, (path) => {
    const allowed = readAllowedFiles(workspace)[path];
    return allowed !== undefined && allowed === realPathOf(path);
  });
}

/**
 * Replaces the list of files outside the project that the host may read.
 *
 * @param paths absolute paths
 */
export function setAllowedFiles(workspace: string, paths: readonly string[]): void {
  const file = allowedFilesPath(workspace);
  if (paths.length === 0) return rmSync(file, { force: true });
  mkdirSync(workspace, { recursive: true, mode: 0o700 });
  replaceFile(file, JSON.stringify(Object.fromEntries(paths.map((path) => [path, realPathOf(path)]))));
}

/**
 * Formats a path that leads out of the project's folder, for the user: "../my.env", or "keys.json (a link to
 * /home/ada/my.env)".
 */
export function formatOutsidePath(folder: string, path: string): string {
  const name = nameIn(folder, path);
  return isBelow(folder, path) ? `${name} (a link to ${realPathOf(path)})` : name;
}

function readAllowedFiles(workspace: string): z.infer<typeof AllowedFiles> {
  try {
    return AllowedFiles.parse(JSON.parse(readFileSync(allowedFilesPath(workspace), 'utf8')));
  } catch {
    return {};
  }
}
