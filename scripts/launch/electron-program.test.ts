import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { StepLine } from '../console/step-line.ts';
import { fetchElectron, findElectron } from './electron-program.ts';

const DAY_MS = 24 * 60 * 60_000;

vi.stubEnv('ELECTRON_OVERRIDE_DIST_PATH', undefined);

test('finds Electron at the path in path.txt or in the environment', async () => {
  await using place = await checkout('');
  const folder = join(place.root, 'node_modules/electron');
  const before = findElectron(place.root, {});
  await mkdir(join(folder, 'dist'));
  await writeFile(join(folder, 'dist/app'), '');
  await writeFile(join(folder, 'dist/electron'), '');
  const halfUnpacked = findElectron(place.root, {});
  await writeFile(join(folder, 'path.txt'), 'app');
  await mkdir(join(place.root, 'elsewhere'));
  await writeFile(join(place.root, 'elsewhere/app'), '');

  expect(before).toBeNull();
  expect(halfUnpacked).toBeNull();
  expect(findElectron(place.root, {})).toBe(join(folder, 'dist/app'));
  expect(findElectron(place.root, { ELECTRON_OVERRIDE_DIST_PATH: join(place.root, 'elsewhere') })).toBe(
    join(place.root, 'elsewhere/app'),
  );
});

test('does not repeat a failed download for a day', async () => {
  await using place = await checkout(`
    require('node:fs').appendFileSync(__dirname + '/runs', 'x');
    console.error('TypeError: fetch failed');
    process.exit(1);`);
  const runs = () => readFile(join(place.root, 'node_modules/electron/runs'), 'utf8');
  const now = 1_800_000_000_000;

  const first = await fetchElectron(place.root, place.cache, now);
  const second = await fetchElectron(place.root, place.cache, now + 1000);
  const runsBefore = await runs();
  await fetchElectron(place.root, place.cache, now + DAY_MS);

  expect(first).toEqual({ reason: 'its download failed (fetch failed; behind a proxy, set NODE_USE_ENV_PROXY=1)' });
  expect(second).toEqual({ reason: expect.stringContaining('tries again tomorrow') });
  expect(runsBefore).toBe('x');
  expect(await runs()).toBe('xx');
});

test('lets a long download go on, and finds its result at a later start', async () => {
  await using place = await checkout(`
    const fs = require('node:fs');
    const wait = setInterval(() => {
      if (!fs.existsSync(__dirname + '/go')) return;
      clearInterval(wait);
      fs.mkdirSync(__dirname + '/dist');
      fs.writeFileSync(__dirname + '/path.txt', 'app');
      fs.writeFileSync(__dirname + '/dist/app', '');
    }, 10);`);

  const first = await fetchElectron(place.root, place.cache, Date.now(), 500);
  await writeFile(join(place.root, 'node_modules/electron/go'), '');

  expect(first).toEqual({ reason: 'its download takes long and goes on in the background' });
  await expect.poll(() => findElectron(place.root, {}), { timeout: 20_000 }).toContain('dist/app');
});

test('shows how much of the download has come', async () => {
  await using place = await checkout(`
    const fs = require('node:fs');
    const folder = fs.mkdtempSync(require('node:os').tmpdir() + '/electron-download-');
    fs.writeFileSync(folder + '/electron-v1.2.3.zip', Buffer.alloc(2_500_000));
    setInterval(() => fs.existsSync(__dirname + '/go') && process.exit(1), 10);`);
  let shown = '';
  const step = new StepLine({ isTTY: true, write: (text) => (shown += text) });

  const fetching = fetchElectron(place.root, place.cache, Date.now(), 60_000, step);

  try {
    await expect.poll(() => shown, { timeout: 50_000 }).toContain('about 110 MB, once: 2.5 MB');
  } finally {
    await writeFile(join(place.root, 'node_modules/electron/go'), '');
    await fetching;
  }
});

test('finds the downloaded Electron and forgets the earlier failure', async () => {
  await using place = await checkout(`
    const fs = require('node:fs');
    fs.mkdirSync(__dirname + '/dist');
    fs.writeFileSync(__dirname + '/dist/app', '');
    fs.writeFileSync(__dirname + '/path.txt', 'app');`);
  await mkdir(place.cache, { recursive: true });
  const memory = join(place.cache, 'electron-fetch-failed.json');
  await writeFile(memory, JSON.stringify({ version: '0.0.1', at: 0, reason: 'another version' }));

  const fetched = await fetchElectron(place.root, place.cache);

  expect(fetched).toEqual({ program: join(place.root, 'node_modules/electron/dist/app') });
  await expect(readFile(memory)).rejects.toThrow('ENOENT');
});

/** Creates a temporary checkout whose `electron` package has `installer` as its install script. */
async function checkout(installer: string) {
  const root = await mkdtemp(join(tmpdir(), 'jetlab launch ü '));
  const folder = join(root, 'node_modules/electron');
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, 'package.json'), JSON.stringify({ version: '1.2.3' }));
  await writeFile(join(folder, 'install.js'), installer);
  const cache = join(root, 'cache');
  return { root, cache, [Symbol.asyncDispose]: () => rm(root, { recursive: true, force: true }) };
}
