import { mkdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { withProgress } from '../../bin/progress.mjs';
import { packageBin } from '../console/package-bin.ts';
import { runQuietly } from '../console/run.ts';
import { isBuilt } from './build-record.ts';

/** A build lock older than this is assumed to be left over from a process that was killed. */
const STALE_LOCK_MS = 2 * 60_000;

/**
 * Builds the app if there is no build, or if a source file has changed since the last build. If several processes call
 * this at once, one builds and the others wait.
 *
 * @throws BuildFailed with the builder's output
 */
export async function ensureBuilt(root: string): Promise<void> {
  if (isBuilt(root)) return;
  const { seconds } = await withProgress('Building Jetlab', buildInTurn(root));
  console.error(`Built Jetlab (${seconds} s)`);
}

async function buildInTurn(root: string): Promise<void> {
  const lock = join(root, 'out', '.building');
  mkdirSync(join(root, 'out'), { recursive: true });
  await takeLock(lock);
  try {
    if (!isBuilt(root)) await build(root);
  } finally {
    rmSync(lock, { recursive: true, force: true });
  }
}

async function build(root: string): Promise<void> {
  const args = [packageBin(root, 'electron-vite'), 'build', '--logLevel', 'warn'];
  const { code, output } = await runQuietly(process.execPath, args, { cwd: root });
  if (code !== 0) throw new BuildFailed(output);
}

/** Creating a folder is atomic on every system, so the process that creates it has the lock. */
async function takeLock(lock: string): Promise<void> {
  for (;;) {
    try {
      mkdirSync(lock);
      return;
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'EEXIST')) throw error;
    }
    if (Date.now() - changedAt(lock) > STALE_LOCK_MS) rmSync(lock, { recursive: true, force: true });
    else await delay(100);
  }
}

export class BuildFailed extends Error {
  override name = 'BuildFailed';

  constructor(output: string) {
    const lines = stripVTControlCharacters(output).trimEnd().split('\n');
    const reported = lines.filter((line) => !line.startsWith('    at '));
    super(`The build of Jetlab failed. Output of the build:\n${reported.join('\n')}`);
  }
}

function changedAt(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
