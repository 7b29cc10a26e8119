import { spawnSync } from 'node:child_process';
import { globSync, mkdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { ShellInstaller } from './shell-installer.ts';

const ECHO = 'console.log(JSON.stringify(process.argv.slice(2))); process.exit(10);';
const pathOf = (program: string): string => spawnSync('which', [program], { encoding: 'utf8' }).stdout?.trim() ?? '';

/** A home folder, and a copy of Jetlab whose launcher prints its arguments. */
function machine(shell = 'bash') {
  const folder = tempFolder();
  const [home, root] = [join(folder.path, 'home'), join(folder.path, "it's $my jetlab ü")];
  write(join(root, 'bin/jetlab.mjs'), ECHO);
  mkdirSync(home);
  symlinkSync(process.execPath, join(folder.path, 'node'));
  const env = { HOME: home, SHELL: shell, PATH: [folder.path, '/usr/bin', '/bin'].join(delimiter) };
  return { ...folder, home, root, env, installer: new ShellInstaller(root, env) };
}

function write(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text, 'latin1');
}

describe.skipIf(process.platform === 'win32')('the command of the shell', () => {
  test.for(['bash', 'zsh', 'fish'])('a new %s has it, until it is taken back', (shell, { skip }) => {
    if (pathOf(shell) === '') skip();
    using own = machine(shell);
    const run = () =>
      spawnSync(pathOf(shell), ['-i', '-c', 'jetlab pub "orders.>" "a b"'], { env: own.env, encoding: 'utf8' });

    expect(own.installer.install()).toMatchObject({ state: 'installed', isOnPath: false });
    expect(run()).toMatchObject({ status: 10, stdout: expect.stringContaining('["pub","orders.>","a b"]') });

    own.installer.uninstall();
    expect(run().status).toBe(127);
  });

  test('installing twice and taking it back leaves the files of the user as they were', () => {
    using own = machine();
    write(join(own.home, '.bashrc'), '# Grüße\n');

    own.installer.install();
    own.installer.install();
    own.installer.uninstall();

    const left = globSync(['.*', '.local/**'], { cwd: own.home }).filter((file) =>
      statSync(join(own.home, file)).isFile(),
    );
    expect(left).toEqual(['.bashrc']);
    expect(readFileSync(join(own.home, '.bashrc'), 'latin1')).toBe('# Grüße\n');
  });

  test('a folder on the PATH needs no line, and the jetlab of npx does not count', () => {
    using own = machine();
    write(join(own.home, 'node_modules/.bin/jetlab'), '');
    const PATH = ['node_modules/.bin', 'bin'].map((folder) => join(own.home, folder)).join(delimiter);

    const command = new ShellInstaller(own.root, { ...own.env, PATH }).install();

    expect(command).toEqual({ state: 'installed', file: join(own.home, 'bin/jetlab'), isOnPath: true, profiles: [] });
  });

  test('a jetlab of somebody else is neither replaced nor removed', () => {
    using own = machine();
    const file = join(own.home, '.local/bin/jetlab');
    write(file, 'mine');

    expect(() => own.installer.install()).toThrow(file);
    own.installer.uninstall();

    expect(readFileSync(file, 'utf8')).toBe('mine');
  });

  test('after a move it says what to do, and the new copy takes it over', () => {
    using own = machine();
    const { file } = own.installer.install();
    rmSync(own.root, { recursive: true });
    const moved = new ShellInstaller(join(own.path, 'moved'), own.env);

    expect(spawnSync(file, { encoding: 'utf8' })).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('shell install'),
    });
    expect([moved.read().state, moved.install().state]).toEqual(['other-copy', 'installed']);
  });

  test.runIf(pathOf('pwsh'))('the script for PowerShell passes on arguments and exit code', () => {
    using own = machine();
    const { file } = new ShellInstaller(own.root, { LOCALAPPDATA: own.home }, 'win32').install();

    const ran = spawnSync(pathOf('pwsh'), ['-NoProfile', '-File', file.replace(/cmd$/, 'ps1'), 'orders.>'], {
      encoding: 'utf8',
    });

    expect(ran).toMatchObject({ status: 10, stdout: expect.stringContaining('["orders.>"]') });
  });
});
