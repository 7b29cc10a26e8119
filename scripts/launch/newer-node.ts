import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { cacheDir } from '#broker/cluster/provision/cache-dir.ts';
import { runQuietly } from '../console/run.ts';
import { StepLine } from '../console/step-line.ts';
import packed from '../node/package.json' with { type: 'json' };

interface Machine {
  platform: string;
  arch: string;
}

const NODE = packed.version;

/**
 * Returns the path of a Node executable that can run a lab, for users whose own Node is too old. On first use, npm
 * installs that Node into Jetlab's cache and verifies the download.
 *
 * @returns null if no such Node could be installed; the reason has then been printed
 */
export async function newerNode(cache = cacheDir(process.env), machine: Machine = process): Promise<string | null> {
  const name = `node-${machine.platform === 'win32' ? 'win' : machine.platform}-${machine.arch}`;
  if (!Object.hasOwn(packed.optionalDependencies, name)) return refuse('install Node 24');
  const folder = join(cache, 'node', NODE);
  const program = join(folder, 'node_modules', name, 'bin', machine.platform === 'win32' ? 'node.exe' : 'node');
  if (existsSync(program)) return program;

  const step = new StepLine();
  step.show({ text: `Fetching Node ${NODE}, about 50 MB, once` });
  await mkdir(join(cache, 'node'), { recursive: true });
  const draft = await mkdtemp(join(cache, 'node', 'new-'));
  try {
    const { code, output } = await runNpm(draft, `${name}@${NODE}`);
    if (code !== 0) {
      step.clear();
      return refuse(`npm cannot fetch one (${reasonIn(output)}). Install Node 24, or try again with a connection`);
    }
    // A failed rename is fine if another process has installed this Node first.
    await rename(draft, folder).catch((error: unknown) => {
      if (!existsSync(program)) throw error;
    });
    step.end(`Fetched Node ${NODE}`);
    return program;
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}

function refuse(remedy: string): null {
  console.error(`A lab needs Node 22.18 or later, and this is ${process.versions.node}: ${remedy}.`);
  return null;
}

/** Runs npm with the user's settings. Overrides `prefix` and `global`, which an outer npm would pass down. */
function runNpm(folder: string, what: string): Promise<{ code: number; output: string }> {
  const options = ['--no-save', '--no-global', '--ignore-scripts', '--no-audit', '--no-fund', '--fetch-retries=1'];
  const retries = ['--fetch-retry-mintimeout=1000', '--fetch-retry-maxtimeout=2000'];
  // On Windows, npm is a script that only a shell can run. npm runs with `folder` as its working directory, so the
  // arguments contain no path that would need quotes.
  return runQuietly('npm', ['install', '--prefix', '.', ...options, ...retries, what], {
    cwd: folder,
    shell: process.platform === 'win32',
  });
}

function reasonIn(output: string): string {
  const lines = output
    .split('\n')
    .flatMap((line) => /^npm (?:error|ERR!) (?!code|errno|A complete)(.+)/.exec(line)?.[1] ?? []);
  return (lines[0] ?? output.trim().split('\n').at(-1) ?? '').replace(/\.$/, '');
}
