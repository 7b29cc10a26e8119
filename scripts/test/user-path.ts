import { execFileSync } from 'node:child_process';
import { delimiter, join } from 'node:path';

/**
 * Returns a PATH like that of a user's machine, without this checkout's packages. On Linux, that PATH has
 * no Python, make or compiler.
 *
 * @param folder a new folder, which on Linux is filled with the programs of that PATH
 */
export function userPath(folder: string): string {
  const folders = (process.env['PATH'] ?? '').split(delimiter).filter((item) => !item.includes('node_modules'));
  const path = folders.join(delimiter);
  if (process.platform !== 'linux') return path;
  execFileSync(join(import.meta.dirname, '../../.ci/bare-path'), [folder], { env: { ...process.env, PATH: path } });
  return folder;
}
