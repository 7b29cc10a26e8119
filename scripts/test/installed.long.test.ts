import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findTestBlock } from '#broker/testing/index.ts';
import { runQuietly } from '../console/run.ts';
import { userPath } from './user-path.ts';

/*
 * Installs Jetlab as its users do, into empty folders and without a compiler, and then runs an experiment that kills a
 * leader. The git URL points to this checkout, so only committed files are installed. Run by `npm test -- package`.
 */
const root = join(import.meta.dirname, '../..');
/**
 * The limit is long because, for a git URL, both `npm install` and `npm ci` install all packages of the checkout and
 * build it.
 */
const TIME_LIMIT = 1_200_000;
let work: string;
let path: string;

beforeAll(async () => {
  work = await mkdtemp(join(tmpdir(), 'jetlab package ü '));
  path = userPath(join(work, 'bin'));
});

afterAll(() => rm(work, { recursive: true, force: true, maxRetries: 3 }));

describe.concurrent('Jetlab in an empty folder, installed from', () => {
  test(
    'a packed archive',
    async () => {
      const packing = await run(root, 'npm', ['pack', '--pack-destination', work]);
      const archive = (await readdir(work)).find((name) => name.endsWith('.tgz'));

      expect(archive, packing).toBeDefined();
      await installAndKillLeader('archive', join('..', archive ?? ''));
    },
    TIME_LIMIT,
  );

  test('a git URL', () => installAndKillLeader('git', `git+${pathToFileURL(root).href}`), TIME_LIMIT);
});

async function installAndKillLeader(name: string, source: string): Promise<void> {
  const folder = join(work, name);
  await mkdir(folder);
  await writeFile(join(folder, 'package.json'), '{}');
  await run(folder, 'npm', ['install', '--prefer-offline', source]);
  // Tests `npm ci` too: with only the lock file, npm may decide to compile a package.
  await run(folder, 'npm', ['ci', '--prefer-offline']);
  const packages = await readdir(join(folder, 'node_modules'));
  // Any other package would mean that Jetlab needs a development package at run time. @napi-rs is allowed: it provides
  // the keychain on systems that have one.
  expect(packages.filter((entry) => !/^\.|^@napi-rs$/.test(entry)).toSorted()).toEqual(['jetlab']);

  const { base } = await findTestBlock(['n1', 'n2', 'n3']);
  const lab = { JETLAB_WORKSPACE: join(folder, 'lab'), JETLAB_FIRST_PORT: String(base) };
  const jetlab = (...args: string[]) => run(folder, 'npx', ['--no-install', 'jetlab', ...args], lab);
  try {
    expect(await jetlab('up', '--detach')).toContain(`nats://127.0.0.1:${base}`);

    const opened = await jetlab('open', '--web', '--no-open');
    const page = await fetch(/http:\S+/.exec(opened)?.[0] ?? '');
    expect(await page.text()).toContain('<title>Jetlab</title>');

    // Run the launcher directly, without npx.
    const launcher = join(folder, 'node_modules', 'jetlab', 'bin', 'jetlab.mjs');
    const verdict = await run(folder, 'node', [launcher, 'experiment', 'run', 'leader-kill'], lab);
    expect(verdict).toMatch(/^pass\./m);
  } finally {
    await jetlab('down');
  }
}

/** Runs a program from a PATH that lacks this checkout's packages, as on a user's machine, and returns its output. */
async function run(cwd: string, program: string, args: string[], more: NodeJS.ProcessEnv = {}): Promise<string> {
  const env = { ...process.env, ...more, PATH: path };
  // On Windows, npm is a script that only a shell can run.
  const isScript = process.platform === 'win32' && program !== 'node';
  const quoted = isScript ? args.map((arg) => `"${arg}"`) : args;
  const { code, output } = await runQuietly(program, quoted, { cwd, env, shell: isScript });
  if (code !== 0) throw new Error(`${program} ${args.join(' ')} ended with ${code}:\n${output}`);
  return output;
}
