import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, statSync } from 'node:fs';
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { cacheDir } from '#broker/cluster/provision/index.ts';
import { findInstalledNode, isNewEnough } from '../../bin/node-gate.mjs';

const bin = join(import.meta.dirname, '../../bin');
const oldNode = findOldNode();

test.each([
  ['18.20.4', false],
  ['20.20.2', false],
  ['22.17.1', false],
  ['22.18.0', true],
  ['24.21.0', true],
])('Node %s is new enough: %s', (version, expected) => {
  expect(isNewEnough(version)).toBe(expected);
});

test('installs missing packages without npm output on stdout, then runs the program', async () => {
  await using place = await installedCopy();
  await place.save('package.json', JSON.stringify({ name: 'checkout', workspaces: ['node', 'tools'] }));
  for (const name of ['node', 'tools']) await place.save(`${name}/package.json`, `{ "name": "jetlab-${name}" }`);
  spawnSync('npm install --package-lock-only --offline', { cwd: place.root, shell: true });
  await writeFile(join(place.root, 'hello.ts'), 'console.log(...process.argv.slice(2) satisfies string[]);');
  const run = () =>
    spawnSync(process.execPath, [join(place.root, 'bin/run.mjs'), 'hello.ts', 'a', 'b'], { encoding: 'utf8' });

  const first = run();
  const second = run();

  expect(first).toMatchObject({ status: 0, stdout: 'a b\n' });
  expect(first.stderr).toMatch(/^Installing the packages …\.*\nInstalled the packages \(.* s\)\n$/);
  expect(second).toMatchObject({ status: 0, stdout: 'a b\n', stderr: '' });
});

test('uses the Node in node_modules only if it is new enough', async () => {
  await using place = await installedCopy();
  const machine = { platform: process.platform, arch: process.arch };
  const none = findInstalledNode(place.root, machine);
  await place.bringNode('20.1.0');
  const tooOld = findInstalledNode(place.root, machine);
  await place.bringNode('24.21.0');

  expect(none).toBeNull();
  expect(tooOld).toBeNull();
  expect(findInstalledNode(place.root, machine)).toContain('node_modules');
});

test.each([
  ['a client in a fresh checkout', ['--json', '--workspace', 'kill', 'status'], 'client'],
  ['a client whose source has changed', ['groups'], 'launch'],
  ['what opens a lab', ['up'], 'launch'],
  ['what asks other servers', ['status', '--context=shop'], 'launch'],
  ['the version', ['--version'], 'client'],
])('starts %s: %j as %s', async (_, args, expected) => {
  await using place = await installedCopy();
  await place.save('src/status.ts', '');
  await place.save('src/groups.ts', '');
  const at = (file: string) => statSync(join(place.root, file)).mtimeMs;
  const files = { '': { 'src/status.ts': at('src/status.ts') }, status: {}, groups: { 'src/groups.ts': 1 } };
  const lines = Object.entries(files).map(([name, times]) => `${name}\t${JSON.stringify(times)}`);
  await place.save('out/main/clients.txt', lines.join('\n'));
  await place.save('out/main/cli.js', `console.log('client', ...process.argv.slice(2));`);
  await place.save(
    'scripts/launch/launch.ts',
    `export const launch = ({ args }) => console.log('launch', ...args) ?? 0;`,
  );
  for (const file of ['package-lock.json', 'node_modules/.package-lock.json']) await place.save(file, '{}');
  const cache = join(place.root, 'cache');
  const env = { ...process.env, JETLAB_CACHE: cache, JETLAB_CONTEXT: '', NODE_COMPILE_CACHE: '' };

  const { stdout, stderr } = spawnSync(process.execPath, [join(place.root, 'bin/jetlab.mjs'), ...args], {
    encoding: 'utf8',
    env,
  });

  expect({ stdout, stderr }).toEqual({ stdout: `${expected} ${args.join(' ')}\n`, stderr: '' });
  expect(existsSync(join(cacheDir(env), 'compiled'))).toBe(true);
});

// Runs only if the machine also has an older Node.
describe.runIf(oldNode !== null)('the launcher under an old Node', () => {
  const run = (root: string, args: string[]) =>
    spawnSync(oldNode ?? '', [join(root, 'bin/jetlab.mjs'), ...args], { encoding: 'utf8' });

  test('says in one sentence which Node it needs if there is no newer one', async () => {
    await using place = await installedCopy();

    const { status, stderr } = run(place.root, ['status']);

    expect(status).toBe(1);
    expect(stderr).toMatch(/^Jetlab needs Node 22\.18\.0 or later and this is \d+\.\d+\.\d+: .*\n$/);
  });

  test('runs the Node that npm installed, and passes on arguments and exit code', async () => {
    await using place = await installedCopy();
    await place.bringNode('24.21.0');
    await mkdir(join(place.root, 'scripts/launch'), { recursive: true });
    await writeFile(
      join(place.root, 'scripts/launch/launch.ts'),
      `export const launch = ({ args }: { args: string[] }) => (console.log(process.version, ...args), 5);`,
    );

    const { status, stdout } = run(place.root, ['open', '--web']);

    expect(stdout.trim()).toBe(`${process.version} open --web`);
    expect(status).toBe(5);
  });

  test('ends the newer Node when it is killed', async () => {
    await using place = await installedCopy();
    await place.bringNode('24.21.0');
    await place.save(
      'scripts/launch/launch.ts',
      `export const launch = () => (console.log('up'), setInterval(() => {}, 1000), null);`,
    );
    const launcher = spawn(oldNode ?? '', [join(place.root, 'bin/jetlab.mjs'), 'up']);
    await once(launcher.stdout, 'data');

    launcher.kill('SIGKILL');

    // The output closes only when both the launcher and the newer Node have exited.
    expect(await once(launcher, 'close')).toEqual([null, 'SIGKILL']);
  });
});

/**
 * Creates a temporary installed copy of Jetlab that contains only the launcher. `bringNode` adds a Node package with a
 * given version to it.
 */
async function installedCopy() {
  const root = await mkdtemp(join(tmpdir(), 'jetlab ü '));
  cpSync(bin, join(root, 'bin'), { recursive: true });
  const windows = process.platform === 'win32';
  const folder = join(root, 'node_modules', `node-${windows ? 'win' : process.platform}-${process.arch}`);
  return {
    root,
    async save(file: string, text: string) {
      await mkdir(dirname(join(root, file)), { recursive: true });
      await writeFile(join(root, file), text);
    },
    async bringNode(version: string) {
      await mkdir(join(folder, 'bin'), { recursive: true });
      await writeFile(join(folder, 'package.json'), JSON.stringify({ version }));
      const program = join(folder, 'bin', windows ? 'node.exe' : 'node');
      if (!existsSync(program)) await symlink(process.execPath, program);
    },
    [Symbol.asyncDispose]: () => rm(root, { recursive: true, force: true }),
  };
}

function findOldNode(): string | null {
  for (const folder of (process.env['PATH'] ?? '').split(delimiter)) {
    const program = join(folder, process.platform === 'win32' ? 'node.exe' : 'node');
    if (!existsSync(program)) continue;
    const version = execFileSync(program, ['-p', 'process.versions.node'], { encoding: 'utf8' }).trim();
    if (!isNewEnough(version)) return program;
  }
  return null;
}
