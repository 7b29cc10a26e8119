import { execFile } from 'node:child_process';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';

const ROOT = join(import.meta.dirname, '../../..');
const run = promisify(execFile);

/** Runs `npm run package` without its build, with the results in `dist`. Returns a function that finds one of them. */
export async function pack(
  dist: string,
  args: readonly string[] = [],
  env: NodeJS.ProcessEnv = {},
): Promise<(end: string) => string> {
  const options = { cwd: ROOT, maxBuffer: 16e6, env: { ...process.env, ...env } };
  await run(
    process.execPath,
    [join(ROOT, 'scripts/package/main.ts'), ...args, `-c.directories.output=${dist}`],
    options,
  );
  const made = await readdir(dist);
  return (end) => join(dist, made.find((name) => name.endsWith(end)) ?? end);
}

/** Lists the paths inside the app.asar archive of a packed folder. */
export async function archivedIn(folder: string): Promise<string[]> {
  const asar = join(ROOT, 'node_modules/@electron/asar/bin/asar.js');
  const { stdout } = await run(process.execPath, [asar, 'list', join(folder, 'resources/app.asar')]);
  return stdout.split('\n').filter((line) => line !== '');
}
