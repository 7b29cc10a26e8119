import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { cacheDir } from '#broker/cluster/provision/cache-dir.ts';
import { OPEN_USAGE } from '#cli/help/open-usage.ts';
import { ShellInstaller } from '#features/settings/service/shell/shell-installer.ts';
import { StepLine } from '../console/step-line.ts';
import { BuildFailed, ensureBuilt } from './built-app.ts';
import { whyNoWindow } from './choose-host.ts';
import { fetchElectron, findElectron } from './electron-program.ts';
import { parseOpenArguments, UsageError, webHostArguments } from './open-arguments.ts';
import { runElectron } from './run-electron.ts';

/*
 * Every command first rebuilds the app if the build is stale. `jetlab open` then starts Electron if it can show a
 * window on this machine, and the web host otherwise. Any other command runs the command line.
 *
 * The web host and the command line run in this process, so they receive signals and set the exit code directly.
 */

/**
 * Runs `jetlab` in a checkout or an installed copy. Resolves with an exit code, or with null if this process keeps
 * running as the web host or as a CLI command.
 */
export async function launch({ root, args }: { root: string; args: string[] }): Promise<number | null> {
  try {
    if (args[0] === 'open') return await open(root, args.slice(1));
    if (isCheckout(root)) await ensureBuilt(root);
    await runEntry(root, 'cli.js', args);
    return null;
  } catch (error) {
    if (!(error instanceof UsageError) && !(error instanceof BuildFailed)) throw error;
    console.error(error.message);
    return error instanceof UsageError ? 2 : 1;
  }
}

async function open(root: string, args: string[]): Promise<number | null> {
  if (args.includes('--help') || args.includes('-h')) {
    console.log(OPEN_USAGE);
    return 0;
  }
  const parsed = parseOpenArguments(args);
  const wanted = { ...parsed, workspace: parsed.workspace === null ? null : resolve(parsed.workspace) };
  const [window] = await Promise.all([
    wanted.web ? null : windowProgram(root),
    isCheckout(root) && prepareCheckout(root),
  ]);
  if (process.env['npm_lifecycle_event'] === 'start' && new ShellInstaller(root).read().state === 'missing')
    console.error(
      'To use `jetlab` in any terminal, run `npx --no-install jetlab shell install` once. It needs no root.',
    );
  if (window !== null && 'program' in window) {
    const ended = await runElectron(window.program, isPackaged ? null : root, wanted.workspace);
    if ('code' in ended) return ended.code;
    explainBrowser(ended.reason);
  } else if (window !== null) {
    explainBrowser(window.reason);
  }
  await runEntry(root, 'web.js', webHostArguments(wanted));
  return null;
}

/** Builds the checkout if needed. The first build takes seconds, so nats-server is fetched at the same time. */
async function prepareCheckout(root: string): Promise<void> {
  if (existsSync(join(root, 'out'))) return ensureBuilt(root);
  const { resolveServerProgram } = await import('#broker/cluster/provision/index.ts');
  const step = new StepLine();
  let isBuilt = false;
  const fetching = resolveServerProgram({
    cacheDir: cacheDir(process.env),
    env: process.env,
    onProgress: (progress) => isBuilt && step.show(progress),
    // Ignore a failed download. The lab retries it when it starts, and reports the error then.
  }).catch(() => null);
  await ensureBuilt(root);
  isBuilt = true;
  await fetching;
  step.clear();
}

async function windowProgram(root: string): Promise<{ program: string } | { reason: string }> {
  const reason = whyNoWindow({ platform: process.platform, uid: process.getuid?.() ?? null, env: process.env });
  if (reason !== null) return { reason };
  if (isPackaged) return { program: process.execPath };
  if (!isCheckout(root)) return { reason: 'Jetlab from npm comes without Electron' };
  const program = findElectron(root);
  if (program !== null) return { program };
  const fetched = await fetchElectron(root, cacheDir(process.env));
  if ('program' in fetched) return fetched;
  return { reason: `Electron is missing: ${fetched.reason}` };
}

/** Whether this is the packaged desktop app, in which Electron also runs the command line. */
const isPackaged = process.versions['electron'] !== undefined;

/**
 * Whether `root` is a checkout and not an installed copy. Only a checkout has the lock file, because npm never packs
 * it.
 */
function isCheckout(root: string): boolean {
  return existsSync(join(root, 'package-lock.json'));
}

function explainBrowser(reason: string): void {
  console.error(`Opening Jetlab in the browser instead of a window: ${reason}.`);
}

/** Runs a built entry in this process, with `process.argv` set as if it had been started directly. */
async function runEntry(root: string, entry: string, args: string[]): Promise<void> {
  const file = join(root, 'out', 'main', entry);
  process.argv = [process.execPath, file, ...args];
  await import(pathToFileURL(file).href);
}
