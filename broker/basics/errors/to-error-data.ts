import { fileError } from '../text/file-errors.ts';
import { commandError } from './command-errors.ts';
import { JetlabError, type ErrorData } from './errors.ts';
import { failedPath, isDatabaseDamage, isDiskFull, workspaceError } from './workspace-errors.ts';

/** The operating system's error codes for an unusable path, each with its explanation for the user. */
const PATH_PROBLEMS = new Map<unknown, string>([
  ['ENOENT', 'there is no such file or folder'],
  ['ENOTDIR', 'a file is where the path needs a folder'],
  ['EISDIR', 'it is a folder'],
  ['EEXIST', 'a file with this name exists'],
  ['EACCES', 'permission denied'],
  ['EPERM', 'the system does not permit it'],
  ['EROFS', 'the file system is read-only'],
  ['ELOOP', 'its symbolic links form a loop'],
  ['ENAMETOOLONG', 'the name is too long'],
]);

/**
 * Converts any thrown value to `ErrorData`. A full disk, a damaged database and an unusable path get their own error
 * codes. Any other value that is not a `JetlabError` gets the code `unexpected`.
 */
export function toErrorData(error: unknown, name: string): ErrorData {
  if (error instanceof JetlabError) return error.toData();
  const text = error instanceof Error ? error.message : String(error);
  if (isDiskFull(error)) return workspaceError('disk-full', { path: failedPath(error) }, { cause: error }).toData();
  if (isDatabaseDamage(error)) return workspaceError('database-damaged', { reason: text }).toData();
  const [path, reason] = [failedPath(error), PATH_PROBLEMS.get((error as { code?: unknown } | null)?.code)];
  if (path !== null && reason !== undefined)
    return fileError('path-unusable', { path, reason }, { cause: error }).toData();
  const cause = error instanceof Error ? error.stack : undefined;
  return commandError('unexpected', { name, text }, cause === undefined ? {} : { cause }).toData();
}
