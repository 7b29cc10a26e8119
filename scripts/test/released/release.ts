import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CORRECTED } from './corrected.ts';

/** The commit of the last release. Move it with each release, and empty the list in `corrected.ts`. */
const COMMIT = '794274019';

/** Where the release is unpacked. It is below the checkout, so that its tests find the installed packages. */
export const RELEASE_FOLDER = 'test-results/released/jetlab';

/**
 * Unpacks the tests and example files of the release, with the present build in place of its own. A shallow clone lacks
 * the commit; the suite is then skipped.
 */
export function unpackRelease(root: string): void {
  const folder = join(root, RELEASE_FOLDER);
  rmSync(join(folder, '..'), { recursive: true, force: true });
  if (spawnSync('git', ['cat-file', '-e', COMMIT], { cwd: root }).status !== 0)
    return console.error(`The release is not tested: this clone lacks ${COMMIT}. Run \`git fetch --unshallow\`.`);
  mkdirSync(folder, { recursive: true });
  const input = execFileSync('git', ['archive', COMMIT, ':!bin'], { cwd: root, maxBuffer: Infinity });
  execFileSync('tar', ['-x', '-C', folder], { input });
  for (const name of ['bin', 'out', 'node_modules', '../shared'])
    symlinkSync(join(root, name), join(folder, name), 'junction');
  for (const { file, was, now, isEverywhere } of CORRECTED) {
    const parts = readFileSync(join(folder, file), 'utf8').split(was);
    if (isEverywhere ? parts.length < 2 : parts.length !== 2)
      throw new Error(`The released ${file} must have this ${isEverywhere ? 'at least' : 'exactly'} once: ${was}`);
    writeFileSync(join(folder, file), parts.join(now));
  }
}
