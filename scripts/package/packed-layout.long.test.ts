import { execFile } from 'node:child_process';
import { appendFile, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { publishRelease } from '#broker/cluster/provision/testing/release-server.ts';
import { findTestBlock } from '#broker/testing/index.ts';
import { findChromium } from '../chromium.ts';
import { archivedIn, pack, packFolder, runByNode } from './testing/stand-in.ts';

/*
 * Packs for Linux with a stand-in for Electron. Checks the layout, the main process, the page in Chromium and the
 * command line.
 */
const root = join(import.meta.dirname, '../..');
const run = promisify(execFile);
/** The environment variables that are needed to find Chromium. `JETLAB_NATS_SERVER` is left out on purpose. */
const BROWSER = { PATH: process.env['PATH'], JETLAB_CHROMIUM: findChromium()?.executablePath };
let work: string;
let folder: string;
let resources: string;
let packed: string[];
let window: string;
let command: string;

describe.runIf(process.platform === 'linux')('the packed app', () => {
  beforeAll(async () => {
    work = await mkdtemp(join(tmpdir(), 'jetlab-packed-'));
    folder = await packFolder(work);
    resources = join(folder, 'resources');
    packed = await archivedIn(folder);
    ({ window, command } = await install());
  });

  afterAll(() => rm(work, { recursive: true, force: true, maxRetries: 10 }));

  test('contains every built program and the pages', () => {
    const wanted = ['desktop', 'web', 'cli', 'broker-host', 'load'].map((entry) => `/out/main/${entry}.js`);

    expect(packed).toEqual(expect.arrayContaining([...wanted, '/out/preload/bridge.cjs', '/out/renderer/index.html']));
  });

  test('contains the native addons of this platform, outside the archive', async () => {
    const addons = packed.filter((path) => path.endsWith('.node'));
    const keyring = `keyring-linux-${process.arch}-gnu`;

    expect(addons).toEqual([
      `/node_modules/@napi-rs/${keyring}/${keyring.replace('-', '.')}.node`,
      `/out/main/sqlite/prebuilds/${process.platform}-${process.arch}.node`,
    ]);
    for (const addon of addons) {
      await expect(stat(join(resources, 'app.asar.unpacked', addon))).resolves.toBeDefined();
    }
  });

  test('contains no npm package except the keyring', () => {
    const modules = new Set(
      packed.flatMap((path) => /^\/node_modules\/((?:@[^/]+\/)?[^/@][^/]*)/.exec(path)?.[1] ?? []),
    );

    const keyring = '@napi-rs/keyring';
    expect([...modules]).toEqual([keyring, `${keyring}-linux-${process.arch}-gnu`]);
  });

  test('contains nats-server with its manifest and its licence', async () => {
    const server = await stat(join(resources, 'nats-server', 'nats-server'));
    const manifest: unknown = JSON.parse(await readFile(join(resources, 'nats-server', 'manifest.json'), 'utf8'));
    const licence = await readFile(join(resources, 'licenses', 'nats-server.txt'), 'utf8');

    expect(server.mode & 0o111).not.toBe(0);
    expect(manifest).toMatchObject({ sha256: expect.stringMatching(/^[0-9a-f]{64}$/) });
    expect(licence).toContain('Apache License');
  });

  test('starts a lab with its own nats-server, even if signing has changed that, and its command line kills a leader', async () => {
    await appendFile(join(resources, 'nats-server/nats-server'), 'a signature');
    const { base } = await findTestBlock(['n1', 'n2', 'n3']);

    const { stdout } = await run(process.execPath, [join(import.meta.dirname, 'try-packed.ts'), window, command], {
      env: { ...BROWSER, JETLAB_FIRST_PORT: String(base) },
    });

    expect(stdout).toMatch(/Jetlab shows its page in the window \([1-9]\d+ characters\)/);
    expect(stdout).toContain('In sh, the subject sh.> arrives whole.');
    expect(stdout).toContain('ready, 3 of 3 nodes ready');
    expect(stdout).toContain('bundled (published SHA-256, checked when Jetlab was packed)');
    expect(stdout).toMatch(/Killed (n\d), the leader of TRIAL\. (?!\1)n\d leads now and stores messages\./);
  });

  test('fails its trial if the window stays empty', async () => {
    const empty = { STAND_IN_WITHHOLDS: 'scripts', JETLAB_WINDOW_TIMEOUT: '1', JETLAB_NATS_SERVER: '/nowhere' };
    const trial = run(process.execPath, [join(import.meta.dirname, 'try-packed.ts'), window, command], {
      env: { ...BROWSER, ...empty, TMPDIR: work },
    });

    await expect(trial).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining('The window has no page.') });
  });

  test('fails its trial if the app ends at its start', async () => {
    const trial = run(process.execPath, [join(import.meta.dirname, 'try-packed.ts'), 'false', 'false'], {
      env: { ...process.env, TMPDIR: work },
    });

    await expect(trial).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining('The app ended before') });
  });

  test('is not made for another system', async () => {
    await expect(pack(work, ['--mac', 'dir'])).rejects.toMatchObject({
      stdout: expect.stringContaining('A package for darwin can be made only there'),
    });
  });

  test('is not made with another nats-server than the official one', async () => {
    await using release = await publishRelease('', { sums: '' });

    await expect(pack(work, ['--linux', 'dir'], { JETLAB_NATS_RELEASES: release.url })).rejects.toMatchObject({
      stdout: expect.stringMatching(/nats-server \S+ for linux-\S+ cannot be fetched from http:.+: no archive/),
    });
  });
});

/**
 * Writes scripts for the two executables that a package installs, `jetlab` and `jetlab-desktop`. They use the packed
 * folder instead of /opt/Jetlab, and `jetlab-desktop` runs with the stand-in for Electron.
 */
async function install(): Promise<{ window: string; command: string }> {
  await runByNode(folder);
  const programs = { window: join(work, 'jetlab-desktop'), command: join(work, 'jetlab') };
  const script = await readFile(join(root, 'resources/package/jetlab-linux'), 'utf8');
  await writeFile(programs.command, script.replaceAll('/opt/Jetlab', folder), { mode: 0o755 });
  const start = `exec '${process.execPath}' '${root}/e2e/desktop/run-packed.ts' '${folder}'`;
  await writeFile(programs.window, `#!/bin/sh\n${start}\n`, { mode: 0o755 });
  return programs;
}
