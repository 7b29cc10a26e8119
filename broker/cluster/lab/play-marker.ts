import { existsSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/*
 * The name of a marker file in each node's store. The file says that the store may have streams of the account in which
 * Play runs a design. That account must then stay in the configuration, because a server is not healthy while it has
 * streams of an unknown account. Unlike a setting, the file stays with the data through a crash, a reset and a saved
 * state.
 */

const MARKER = 'play-account';

export function hasPlayMarker(storeDirs: readonly string[]): boolean {
  return storeDirs.some((dir) => existsSync(join(dir, MARKER)));
}

export async function writePlayMarker(storeDirs: readonly string[]): Promise<void> {
  for (const dir of storeDirs) {
    await mkdir(dir, { recursive: true });
    await writeFile(join(dir, MARKER), '');
  }
}

export async function removePlayMarker(storeDirs: readonly string[]): Promise<void> {
  await Promise.all(storeDirs.map((dir) => rm(join(dir, MARKER), { force: true })));
}
