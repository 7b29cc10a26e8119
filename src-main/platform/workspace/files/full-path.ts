import { homedir } from 'node:os';
import { isAbsolute } from 'node:path';
import { fileError } from '#basics/text/file-errors.ts';

/**
 * Expands a leading `~` in a path that the user typed. Refuses relative paths, because the user does not know in which
 * folder this process runs.
 *
 * @throws JetlabError `path-not-full`
 */
export function fullPath(typed: string): string {
  const path = typed.replace(/^~(?=$|[\\/])/, () => homedir());
  if (!isAbsolute(path)) throw fileError('path-not-full', { path: typed });
  return path;
}
