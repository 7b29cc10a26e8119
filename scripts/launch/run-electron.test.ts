import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { WINDOW_LINES } from '#features/settings/contract/window-failure.ts';
import { crashOf, cureOf, runElectron } from './run-electron.ts';

// These tests use a shell script in place of the Electron executable, which is not available on every machine.
describe.runIf(process.platform !== 'win32')('the window', () => {
  test('gets the app folder and the workspace, and returns its exit code', async () => {
    await using electron = await standIn('[ "$1" = /app ] && [ "$2" = --workspace ] && [ "$3" = "/a b" ] && exit 7');

    expect(await runElectron(electron.program, '/app', '/a b')).toEqual({ code: 7 });
  });

  test('starts without ELECTRON_RUN_AS_NODE', async () => {
    await using electron = await standIn('[ -z "$ELECTRON_RUN_AS_NODE" ] || exit 9');
    process.env['ELECTRON_RUN_AS_NODE'] = '1';

    const ended = await runElectron(electron.program, '/app', null).finally(
      () => delete process.env['ELECTRON_RUN_AS_NODE'],
    );

    expect(ended).toEqual({ code: 0 });
  });

  test('reports a missing library in the words of the loader', async () => {
    await using electron = await standIn('echo "error while loading shared libraries: libnss3.so" >&2; exit 127');

    expect(await runElectron(electron.program, '/app', null)).toEqual({
      reason: 'Electron does not start: error while loading shared libraries: libnss3.so',
    });
  });

  test('says how to allow the sandbox if the system refuses it', async () => {
    await using electron = await standIn(
      'echo "FATAL: The SUID sandbox helper binary was found, but is not configured correctly." >&2; kill -TRAP $$',
    );

    expect(await runElectron(electron.program, '/app', null)).toEqual({
      reason: expect.stringMatching(/sandbox; to allow it, run `sudo chown root ".+electron .+\/chrome-sandbox" && /),
    });
  });

  test('counts as not opened if a signal ends it right after the start, but not later', async () => {
    await using electron = await standIn('kill -SEGV $$');

    expect(await runElectron(electron.program, '/app', null)).toEqual({
      reason: 'Electron ended with SIGSEGV right after its start',
    });
    await using later = await standIn(`echo "${WINDOW_LINES.shown}" >&2; kill -SEGV $$`);
    expect(await runElectron(later.program, '/app', null, { startMs: 0 })).toEqual({ code: 143 });
  });

  test('reports a missing Electron program', async () => {
    expect(await runElectron('/nowhere/electron', '/app', null)).toEqual({ reason: expect.stringContaining('ENOENT') });
  });
});

test('a status of Windows is a crash, an exit code is none', () => {
  expect(crashOf(3_221_225_477, null)).toBe('status 0xC0000005');
  expect(crashOf(2_147_483_651, null)).toBe('status 0x80000003');
  expect(crashOf(1, null)).toBeNull();
});

async function standIn(script: string) {
  const dir = await mkdtemp(join(tmpdir(), 'jetlab electron '));
  const program = join(dir, 'electron');
  await writeFile(program, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return { program, [Symbol.asyncDispose]: () => rm(dir, { recursive: true, force: true }) };
}

test('only the crash of the sandbox on Windows gets the command that grants access', () => {
  const program = String.raw`C:\my jetlab\dist\electron.exe`;

  expect(cureOf(0x80_00_00_03, program)).toContain(String.raw`icacls "C:\my jetlab\dist" /grant "*S-1-15-2-2:`);
  expect(cureOf(0xc0_00_00_05, program)).toBe('');
});
