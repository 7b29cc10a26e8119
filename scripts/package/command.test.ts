import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { describe, expect, onTestFinished, test } from 'vitest';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { runQuietly } from '../console/run.ts';
import { buildWindowsCommand } from './windows-command.ts';

/* Tests the `jetlab` command of each package, with a shell script in place of the Electron executable. */
const root = join(import.meta.dirname, '../..');
const NOT_INSTALLED = 127;

/**
 * Writes a shell script in place of the Electron executable. The script unsets `NODE_OPTIONS` and
 * `NODE_EXTRA_CA_CERTS`, as an Electron fuse does. It then calls `prepareProcess`, as Jetlab's command line does, and
 * runs `code`.
 */
function writeProgram(path: string, code: string): void {
  const prepare = JSON.stringify(join(root, 'src-main/platform/workspace/prepare-process.ts'));
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(`${path}.mjs`, `(await import(${prepare})).prepareProcess();\n${code}`);
  const script = `#!/bin/sh\nunset NODE_OPTIONS NODE_EXTRA_CA_CERTS\nexec '${process.execPath}' "$0.mjs" "$@"\n`;
  writeFileSync(path, script, { mode: 0o755 });
}

/** Lays out an installed package in `folder`, and returns the path of its `jetlab` command. */
function install(system: 'linux' | 'mac', folder: string, code: string): string {
  const [command, program] = [
    join(folder, 'Resources/bin/jetlab'),
    system === 'mac' ? 'MacOS/Jetlab' : 'jetlab-desktop',
  ];
  const script = readFileSync(join(root, `resources/package/jetlab-${system}`), 'utf8');
  mkdirSync(join(command, '..'), { recursive: true });
  writeFileSync(command, script.replaceAll('/opt/Jetlab', folder), { mode: 0o755 });
  writeProgram(join(folder, program), code);
  return command;
}

const START_USER_PROGRAM = `
  const { execFileSync } = await import('node:child_process');
  execFileSync(process.execPath, ['-p', 'process.title'], { stdio: 'inherit' });`;

describe.runIf(process.platform === 'linux')('the command of a package', () => {
  test.each(['linux', 'mac'] as const)('for %s hands NODE_OPTIONS on to the programs of the user', async (system) => {
    using folder = tempFolder();
    const env = { ...process.env, NODE_OPTIONS: '--title="my worker"' };

    const ended = await runQuietly(install(system, folder.path, START_USER_PROGRAM), [], { env });

    expect(ended).toEqual({ code: 0, output: 'my worker\n' });
  });

  test('trusts the authority in NODE_EXTRA_CA_CERTS, and says when it cannot read the file', async ({ skip }) => {
    using folder = tempFolder();
    const [key, cert] = [join(folder.path, 'key.pem'), join(folder.path, 'cert.pem')];
    const request = 'req -x509 -newkey ed25519 -nodes -subj /CN=company -addext subjectAltName=IP:127.0.0.1';
    const made = await runQuietly('openssl', [...request.split(' '), '-keyout', key, '-out', cert]);
    if (made.code === NOT_INSTALLED) skip('OpenSSL is not installed');
    const server = createServer({ key: readFileSync(key), cert: readFileSync(cert) }, (socket) => socket.end());
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const connect = `(await import('node:tls'))
      .connect(${(server.address() as AddressInfo).port}, '127.0.0.1', () => console.log('trusted'))
      .on('error', ({ code }) => console.log(code))
      .resume();`;
    const command = install('linux', folder.path, connect);
    const outputWith = async (file: string) =>
      (await runQuietly(command, [], { env: { ...process.env, NODE_EXTRA_CA_CERTS: file } })).output;

    expect(await outputWith(cert)).toBe('trusted\n');
    expect(await outputWith('')).toBe('DEPTH_ZERO_SELF_SIGNED_CERT\n');
    expect(await outputWith(key)).toMatch(/^Jetlab ignores NODE_EXTRA_CA_CERTS .*no certificate.*\nDEPTH_ZERO/);
  });

  test('for Windows passes arguments, variables and the exit code, in Mono', async ({ skip }) => {
    if ((await runQuietly('mcs', ['--version'])).code === NOT_INSTALLED) skip('Mono is not installed');
    using folder = tempFolder();
    const command = join(folder.path, 'resources/bin/jetlab.exe');
    await buildWindowsCommand(command, 'mcs');
    const print = 'console.log(JSON.stringify([process.env.ELECTRON_RUN_AS_NODE, ...process.argv.slice(2)]));';
    writeProgram(join(folder.path, 'Jetlab.exe'), `${print}${START_USER_PROGRAM} process.exitCode = 10;`);
    const args = ['orders.>', '--max-age', 'a & b | c', '%PATH%', '{"id": 7}', 'C:\\My Lab\\', 'ü'];
    const env = { ...process.env, LC_ALL: 'C.UTF-8', NODE_OPTIONS: '--title=worker' };

    const { code, output } = await runQuietly('mono', [command, ...args], { env });

    const script = join(folder.path, 'resources/app.asar/bin/jetlab.mjs');
    expect(output).toBe(`${JSON.stringify(['1', script, ...args])}\nworker\n`);
    expect(code).toBe(10);
  });
});
