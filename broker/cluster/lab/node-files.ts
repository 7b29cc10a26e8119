import { mkdir, readdir, rm } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { replaceFile } from '#basics/node/files/index.ts';

/**
 * Writes the node's configuration file and returns its path. The file has passwords, so only its owner can read it.
 * Also deletes the server's old `.ports` files, which remain after SIGKILL.
 */
export async function writeNodeFiles(
  dir: string,
  storeDir: string,
  configText: string,
  ports: 'clear-ports-files' | 'keep-ports-file' = 'clear-ports-files',
): Promise<string> {
  await Promise.all([mkdir(dir, { recursive: true }), mkdir(storeDir, { recursive: true })]);
  const names = ports === 'keep-ports-file' ? [] : await readdir(dir);
  const leftovers = names.filter((name) => name.endsWith('.ports'));
  const path = join(dir, 'nats-server.conf');
  await Promise.all(leftovers.map((name) => rm(join(dir, name), { force: true })));
  replaceFile(path, configText);
  return path;
}

/** Whether `path` is below `folder`; false if they are equal. Both paths must be absolute. */
export function isInside(folder: string, path: string): boolean {
  const relativePath = relative(folder, path);
  return (
    relativePath !== '' &&
    relativePath !== '..' &&
    !relativePath.startsWith(`..${sep}`) &&
    !/^[A-Za-z]:|^[\\/]/.test(relativePath)
  );
}
