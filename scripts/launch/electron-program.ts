import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, globSync, openSync, readFileSync, statSync } from 'node:fs';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { StepLine } from '../console/step-line.ts';

/*
 * The `electron` npm package does not contain the Electron executable. The package's install script downloads the
 * executable into the `dist` folder, and writes its relative path to path.txt. This file never imports the package,
 * because the import would start a download.
 */

/**
 * How long the launcher waits for Electron's download. A slower download continues in the background, and a later start
 * of Jetlab uses its result.
 */
const TIMEOUT_MS = 3 * 60_000;
const PROGRESS_EVERY_MS = 250;
const REMEMBER_MS = 24 * 60 * 60_000;

/** Returns the path of the checkout's Electron executable, or null if it has not been downloaded. */
export function findElectron(root: string, env: NodeJS.ProcessEnv = process.env): string | null {
  const folder = join(root, 'node_modules', 'electron');
  const named = readOrNull(join(folder, 'path.txt'));
  const elsewhere = env['ELECTRON_OVERRIDE_DIST_PATH'];
  // The installer writes path.txt last. Without it, `dist` can be half unpacked.
  if (named === null && !elsewhere) return null;
  const program = join(elsewhere || join(folder, 'dist'), named ?? defaultProgram());
  return existsSync(program) ? program : null;
}

export type Fetched = { program: string } | { reason: string };

/**
 * Downloads Electron by running its own installer. After a failure, no new attempt is made for a day, so that Jetlab
 * starts quickly in the meantime.
 */
export async function fetchElectron(
  root: string,
  cacheDir: string,
  now = Date.now(),
  timeoutMs = TIMEOUT_MS,
  step = new StepLine(),
): Promise<Fetched> {
  const version = electronVersion(root);
  if (version === null) return { reason: 'the electron package is not installed' };
  const memory = join(cacheDir, 'electron-fetch-failed.json');
  const before = await readFailure(memory);
  if (before !== null && before.version === version && now - before.at < REMEMBER_MS) {
    return {
      reason: `${before.reason}; Jetlab tries again tomorrow; to try now, run \`npx --no-install install-electron\``,
    };
  }

  const text = `Fetching Electron ${version}, about 110 MB, once`;
  step.show({ text });
  const installer = join(root, 'node_modules', 'electron', 'install.js');
  // The installer reports no progress, so this watches the size of its download in a temporary folder.
  const temporary = join(cacheDir, 'electron-download');
  await rm(temporary, { recursive: true, force: true }).catch(() => undefined);
  await mkdir(temporary, { recursive: true });
  const watching = setInterval(() => {
    const done = downloadedBytes(temporary);
    if (done > 0) step.show({ text, done });
  }, PROGRESS_EVERY_MS);
  const log = join(cacheDir, 'electron-fetch.log');
  const hasEnded = await runDetached(installer, { log, temporary, timeoutMs }).finally(() => clearInterval(watching));
  const program = findElectron(root);
  if (program !== null) {
    step.end(`Fetched Electron ${version}`);
    await rm(memory, { force: true });
    return { program };
  }
  step.clear();
  const reason = hasEnded
    ? `its download failed (${firstErrorOf(await readFile(log, 'utf8'))})`
    : 'its download takes long and goes on in the background';
  await writeFile(memory, JSON.stringify({ version, at: now, reason } satisfies Failure));
  return { reason };
}

/**
 * Runs a script as a detached process, and returns whether it exited within the timeout. If not, it keeps running on
 * its own.
 */
async function runDetached(
  script: string,
  options: { log: string; temporary: string; timeoutMs: number },
): Promise<boolean> {
  const output = openSync(options.log, 'w');
  const child = spawn(process.execPath, [script], {
    env: { ...process.env, TMPDIR: options.temporary, TEMP: options.temporary, TMP: options.temporary },
    detached: true,
    windowsHide: true,
    stdio: ['ignore', output, output],
  });
  closeSync(output);
  const inTime = AbortSignal.timeout(options.timeoutMs);
  await once(child, 'close', { signal: inTime }).catch(() => undefined);
  child.unref();
  return !inTime.aborted;
}

function downloadedBytes(folder: string): number {
  const [archive] = globSync('*/*.zip', { cwd: folder });
  return archive === undefined ? 0 : (statSync(join(folder, archive), { throwIfNoEntry: false })?.size ?? 0);
}

interface Failure {
  version: string;
  at: number;
  reason: string;
}

async function readFailure(file: string): Promise<Failure | null> {
  try {
    const value = JSON.parse(await readFile(file, 'utf8')) as Partial<Failure>;
    const { version, at, reason } = value;
    return version !== undefined && at !== undefined && reason !== undefined ? { version, at, reason } : null;
  } catch {
    return null;
  }
}

function electronVersion(root: string): string | null {
  const text = readOrNull(join(root, 'node_modules', 'electron', 'package.json'));
  return text === null ? null : (JSON.parse(text) as { version: string }).version;
}

function readOrNull(file: string): string | null {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    return null;
  }
}

/** Returns the relative path of Electron's executable on this platform, the same as in electron/install.js. */
function defaultProgram(): string {
  if (process.platform === 'darwin') return join('Electron.app', 'Contents', 'MacOS', 'Electron');
  return process.platform === 'win32' ? 'electron.exe' : 'electron';
}

function firstErrorOf(output: string): string {
  const line = output.split('\n').find((candidate) => /error/i.test(candidate));
  const reported = (line ?? 'the installer failed').replace(/^\w*Error: /, '').trim();
  return /fetch failed/i.test(reported) ? `${reported}; behind a proxy, set NODE_USE_ENV_PROXY=1` : reported;
}
