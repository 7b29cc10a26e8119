import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, statSync } from 'node:fs';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { cacheDir } from '#broker/cluster/provision/index.ts';

const bin = join(import.meta.dirname, '../../bin');

test.each([
  ['jetlab.mjs', 'status'],
  ['run.mjs', 'scripts/check.ts'],
])('%s says in one sentence which Node it needs', (program, argument) => {
  const asNode24 = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '24.21.0' })`;

  const ended = spawnSync(process.execPath, ['--import', asNode24, join(bin, program), argument], { encoding: 'utf8' });

  expect(ended).toMatchObject({
    status: 1,
    stdout: '',
    stderr: 'Jetlab needs Node 26 or later, and this is 24.21.0.\n',
  });
});

test('installs missing packages without npm output on stdout, then runs the program', async () => {
  await using place = await installedCopy();
  await place.save('package.json', JSON.stringify({ name: 'checkout', workspaces: ['tools'] }));
  await place.save('tools/package.json', '{ "name": "jetlab-tools" }');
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

/** Creates a temporary installed copy of Jetlab that contains only the launcher. */
async function installedCopy() {
  const root = await mkdtemp(join(tmpdir(), 'jetlab ü '));
  cpSync(bin, join(root, 'bin'), { recursive: true });
  return {
    root,
    async save(file: string, text: string) {
      await mkdir(dirname(join(root, file)), { recursive: true });
      await writeFile(join(root, file), text);
    },
    [Symbol.asyncDispose]: () => rm(root, { recursive: true, force: true }),
  };
}
