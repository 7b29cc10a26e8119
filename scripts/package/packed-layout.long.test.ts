import { execFile } from 'node:child_process';
import { appendFile, chmod, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findTestBlock } from '#broker/testing/index.ts';
import { whyNoDesktop } from '../desktop/can-run.ts';
import { ordinaryUser } from '../desktop/ordinary-user.ts';
import { Screen } from '../desktop/screen.ts';
import { archivedIn, pack } from './testing/pack.ts';

const root = join(import.meta.dirname, '../..');
const run = promisify(execFile);
let work: string;
let folder: string;
let resources: string;
let packed: string[];

describe.runIf(process.platform === 'linux' && whyNoDesktop(root) === null)('the packed app', () => {
  beforeAll(async () => {
    work = await mkdtemp(join(tmpdir(), 'jetlab-packed-'));
    await chmod(work, 0o755);
    folder = (await pack(join(work, 'dist'), [], { JETLAB_NATS_SERVER: '/bin/false' }))('unpacked');
    resources = join(folder, 'resources');
    packed = await archivedIn(folder);
  });

  afterAll(() => rm(work, { recursive: true, force: true, maxRetries: 10 }));

  test('contains every built program and the pages', () => {
    const wanted = ['desktop', 'web', 'cli', 'broker-host', 'load'].map((entry) => `/out/main/${entry}.js`);

    expect(packed).toEqual(expect.arrayContaining([...wanted, '/out/preload/bridge.cjs', '/out/renderer/index.html']));
  });

  test('contains the manual, and only the language that the app speaks', async () => {
    expect(packed).toContain('/out/renderer/assets/manual/README.html');
    expect(await readdir(join(folder, 'locales'))).toEqual(['en-US.pak']);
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

    const { stdout } = await tryPacked({ JETLAB_FIRST_PORT: String(base) });

    expect(stdout).toMatch(/Jetlab shows its page in the window \([1-9]\d+ characters\)/);
    expect(stdout).toContain('In sh, the subject sh.> arrives whole.');
    expect(stdout).toContain('ready, 3 of 3 nodes ready');
    expect(stdout).toMatch(/bundled \((published SHA-256|signature of the package archive), checked when Jetlab was/);
    expect(stdout).toMatch(/Killed (n\d), the leader of TRIAL\. (?!\1)n\d leads now and stores messages\./);
  });

  test('fails its trial if the window gives up', async () => {
    const trial = tryPacked({ JETLAB_WINDOW_TIMEOUT: '0.001', JETLAB_NATS_SERVER: '/nowhere' });

    await expect(trial).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining('The window has no page.') });
  });

  test('fails its trial if the app ends at its start', async () => {
    const trial = run(process.execPath, [join(import.meta.dirname, 'try-packed.ts'), 'false', 'false'], {
      env: { ...process.env, TMPDIR: work },
    });

    await expect(trial).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining('The app ended before') });
  });

  test('is not made for another system', async () => {
    await expect(pack(join(work, 'mac'), ['--mac', 'dir'])).rejects.toMatchObject({
      stdout: expect.stringContaining('can be made only there'),
    });
  });
});

/** Runs the trial of a release on the packed folder, as an ordinary user. */
async function tryPacked(env: NodeJS.ProcessEnv): Promise<{ stdout: string }> {
  const command = join(work, 'jetlab');
  const script = await readFile(join(root, 'resources/package/jetlab-linux'), 'utf8');
  await writeFile(command, script.replaceAll('/opt/Jetlab', folder), { mode: 0o755 });
  using user = ordinaryUser({ PATH: process.env['PATH'], ...env });
  await using screen = await Screen.open();
  const { DISPLAY } = screen.env;
  const args = [join(import.meta.dirname, 'try-packed.ts'), join(folder, 'jetlab-desktop'), command];
  return await run(process.execPath, args, { ...user.as, env: { ...user.as.env, DISPLAY } });
}
