import { copyFile, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { DebianSystem, KILL_A_LEADER, LEFT_BEHIND, MINUTES, run } from './testing/debian-system.ts';
import { pack } from './testing/pack.ts';

/* Builds the .rpm and the container image, and installs them in new Debian systems. docs/releasing.md names the tools. */
const root = join(import.meta.dirname, '../..');
let work: string;
let deb: string;
let rpm: string;

beforeAll(async () => {
  work = await mkdtemp(join(tmpdir(), 'jetlab-installers-'));
  const made = await pack(join(work, 'dist'), ['--linux', 'rpm', '-c.rpm.compression=gzip']);
  [deb, rpm] = [made('.deb'), made('.rpm')];
}, MINUTES);

afterAll(() => rm(work, { recursive: true, force: true }), MINUTES);

test(
  'the .rpm keeps its commands in an upgrade, and leaves nothing when it is removed',
  { timeout: MINUTES },
  async () => {
    const system = await DebianSystem.create(join(work, 'bookworm'), 'bookworm');
    // The .deb brings the libraries, because rpm's database does not have Debian's packages.
    await system.install(deb);
    await system.run('dpkg --purge jetlab');
    const there = (...args: string[]) => run('rpm', `--root=${system.root}`, '--nodeps', ...args);

    await there('--install', rpm);
    await there('--reinstall', rpm);
    await system.run('jetlab --version; test -x /usr/bin/jetlab-desktop');
    await there('--erase', 'jetlab');

    expect(await system.run(LEFT_BEHIND)).toBe('');
  },
);

test('the .rpm owns nothing that another package could own', async () => {
  const paths = (await run('rpm', '--query', '--package', '--list', rpm)).trim().split('\n');

  expect(paths.filter((path) => !path.startsWith('/opt/Jetlab/'))).toEqual([
    '/opt/Jetlab',
    '/usr/bin/jetlab',
    '/usr/share/applications/jetlab-desktop.desktop',
    '/usr/share/icons/hicolor/scalable/apps/jetlab-desktop.svg',
    '/usr/share/mime/packages/jetlab-desktop.xml',
  ]);
});

test('the .rpm asks for sound and graphics, not for what RHEL 10 lacks, and has SHA-256 digests', async () => {
  const needs = await run('rpm', '--query', '--package', '--requires', rpm);

  expect(needs).toMatch(/libasound\.so[^]*libgbm\.so/);
  expect(needs).not.toMatch(/libXss|libXScrnSaver/);
  // 8 is OpenPGP's id for SHA-256.
  expect(await run('rpm', '--query', '--package', '--queryformat=%{FILEDIGESTALGO}', rpm)).toBe('8');
});

test('the container image kills a leader', { timeout: MINUTES }, async () => {
  const storage = [`--root=${join(work, 'images')}`, `--runroot=${join(work, 'running')}`, '--storage-driver=vfs'];
  const buildah = async (...args: string[]) => (await run('buildah', ...storage, ...args)).trim();
  // The base image is built from a fresh Debian 13 system instead of Debian's official image, so that no container
  // registry is needed.
  const base = await buildah('from', 'scratch');
  await buildah('add', base, (await DebianSystem.create(join(work, 'trixie'), 'trixie')).root, '/');
  await buildah('commit', '--rm', base, 'base');
  const context = join(work, 'context');
  await mkdir(context);
  await copyFile(deb, join(context, 'app.deb'));

  const recipe = [`--file=${join(root, 'resources/package/Dockerfile')}`, '--build-arg=BASE=localhost/base'];
  await buildah('build', '--isolation=chroot', '--pull-never', ...recipe, '--tag=jetlab', context);

  const container = await buildah('from', '--pull-never', 'localhost/jetlab');
  const own = ['--pid', '--fork', '--mount-proc', '--net', `--root=${await buildah('mount', container)}`];
  const script = `ip link set lo up; ${KILL_A_LEADER}`;
  const output = await run('unshare', ...own, 'env', '-i', 'PATH=/usr/sbin:/usr/bin', 'tini', '--', 'sh', '-c', script);
  expect(output).toMatch(/^pass\./m);
});
