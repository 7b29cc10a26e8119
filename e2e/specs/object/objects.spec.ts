import { randomBytes } from 'node:crypto';
import { readdir, readFile, writeFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Objm } from '@nats-io/obj';
import { connect } from '@nats-io/transport-node';
import type { Locator } from '@playwright/test';
import { DesktopApp } from '../../desktop/desktop-app.ts';
import { expect, test } from '../../fixtures.ts';
import type { App } from '../../pages/app.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

/** An election takes 4 to 9 s, and the upload waits for it. */
const ELECTION_MS = 40_000;
/** The timeout for uploading 30 MB to three replicas on a busy machine. */
const UPLOAD_MS = 150_000;

test('a user uploads, renames and restores objects, and cannot download a damaged one @everyday', async ({
  app,
  lab,
}) => {
  await newBucket(app, 'assets');
  const photo = await readFile(join(import.meta.dirname, '../../../resources/icons/icon.png'));
  await app.page.getByLabel('Files to upload').setInputFiles([
    { name: 'icon.png', mimeType: 'image/png', buffer: photo },
    { name: 'page.html', mimeType: 'text/html', buffer: Buffer.from('<script>document.title = "taken"</script>') },
    { name: 'order.json', mimeType: 'application/json', buffer: Buffer.from('{"total": 12.5}') },
    { name: 'big.bin', mimeType: 'application/octet-stream', buffer: randomBytes(700_000) },
  ]);
  await app.page.getByRole('button', { name: 'Upload 4 files' }).click();
  for (const name of ['icon.png', 'page.html', 'order.json', 'big.bin']) await expect(object(app, name)).toBeVisible();

  await object(app, 'icon.png').click();
  await expect(app.page.getByRole('img', { name: 'icon.png' })).toBeVisible();
  await object(app, 'page.html').click();
  await expect(inspector(app)).toContainText('<script>document.title');
  await expect(app.page).toHaveTitle(/Objects/);
  await object(app, 'order.json').click();
  await expect(inspector(app)).toContainText('"total"');

  await meetsAA(app.page, 'objects');

  await inspector(app).getByRole('button', { name: 'Rename or edit' }).click();
  await app.page.getByRole('dialog').getByRole('textbox', { name: 'Name' }).fill('orders/first.json');
  await app.page.keyboard.press('Tab');
  await app.page.getByRole('button', { name: 'Save order.json' }).click();
  await expect(app.page.getByRole('row', { name: /orders/ })).toContainText('1 object');

  await object(app, 'page.html').click();
  await inspector(app).getByRole('button', { name: 'Delete' }).click();
  await expect(object(app, 'page.html')).toBeHidden();
  await transfers(app).getByRole('button', { name: 'Restore' }).click();
  await expect(object(app, 'page.html')).toBeVisible();

  await object(app, 'page.html').click();
  await inspector(app).getByRole('button', { name: 'Delete' }).click();
  await expect(object(app, 'page.html')).toBeHidden();
  await app.page
    .getByLabel('Files to upload')
    .setInputFiles({ name: 'page.html', mimeType: 'text/html', buffer: Buffer.from('<p>the second page</p>') });
  await app.page.getByRole('button', { name: 'Upload 1 file' }).click();
  await object(app, 'page.html').click();
  await expect(inspector(app)).toContainText('the second page');

  await object(app, 'big.bin').click();
  const press = () => inspector(app).getByRole('button', { name: 'Download' }).click();
  const download = () => DesktopApp.of(app.page)?.save(press, lab.downloads) ?? press();
  await download();
  await expect(transfers(app)).toContainText('digest verified');
  expect(await readdir(lab.downloads)).toEqual(['big.bin']);
  await rm(join(lab.downloads, 'big.bin'));
  const connection = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const sequence = /(\d+) to \d+/.exec(
    (await inspector(app)
      .getByText(/^[\d,]+ to [\d,]+$/)
      .textContent()) ?? '',
  )?.[1];
  await connection.request('$JS.API.STREAM.MSG.DELETE.OBJ_assets', JSON.stringify({ seq: Number(sequence) + 1 }));
  await connection.close();
  await download();
  await expect(transfers(app)).toContainText('big.bin in assets is damaged: 5 of 6 chunks are there');
  expect(await readdir(lab.downloads)).toEqual([]);

  await app.open('Objects');
  await expect(transfers(app)).toContainText('big.bin in assets');
  const filter = app.page.getByRole('searchbox', { name: 'Filter buckets' });
  await filter.fill('maps');
  await expect(app.page.getByText('No bucket name contains “maps”.')).toBeVisible();
  await filter.fill('ass');
  await expect(
    app.page.getByRole('grid', { name: 'Object buckets' }).getByRole('row', { name: 'assets' }),
  ).toBeVisible();
});

test('a rename names the links that it breaks, and the list marks them', async ({ app, lab }) => {
  await newBucket(app, 'assets');
  await using client = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const store = await new Objm(client).open('assets');
  await store.link('latest', await store.putBlob({ name: 'v1.txt' }, Buffer.from('one')));
  await expect(object(app, 'latest')).toContainText('→ assets/v1.txt');
  await expect(object(app, 'latest')).not.toContainText('Broken');

  await object(app, 'v1.txt').filter({ hasText: 'SHA-256' }).click();
  await inspector(app).getByRole('button', { name: 'Rename or edit' }).click();
  const dialog = app.page.getByRole('dialog');
  await dialog.getByRole('textbox', { name: 'Name' }).fill('v2.txt');
  await expect(dialog).toContainText('This breaks 1 link in assetslatest');
  await dialog.getByRole('button', { name: 'Save v1.txt' }).click();

  await expect(object(app, 'latest')).toContainText('Broken → assets/v1.txt');
  expect(await store.getBlob('latest')).toBeNull();
});

test('an upload continues after its leader is killed, and every byte is stored', async ({ app, lab }) => {
  await newBucket(app, 'assets');
  const file = join(lab.workspace, 'firmware.bin');
  await writeFile(file, randomBytes(30_000_000));
  await app.page.getByLabel('Files to upload').setInputFiles(file);
  await app.page.getByRole('button', { name: 'Upload 1 file' }).click();
  await transfers(app).getByRole('button', { name: 'Pause Upload of firmware.bin' }).click();
  await expect(transfers(app)).toContainText('paused');
  const leader = await leaderOfBucket(app);

  await app.command(`Kill ${leader}`, { hold: true });
  await transfers(app).getByRole('button', { name: 'Resume Upload of firmware.bin' }).click();

  await expect(transfers(app)).toContainText('done', { timeout: UPLOAD_MS });
  await expect(object(app, 'firmware.bin')).toContainText('30 MB');
  await app.page.getByRole('button', { name: 'More for assets' }).click();
  await app.page.getByRole('menuitem', { name: 'Verify all digests' }).click();
  await expect(transfers(app)).toContainText('no errors', { timeout: ELECTION_MS });
});

test('without a quorum, objects can be read, and an upload says why it does not start', async ({ app }) => {
  await newBucket(app, 'assets');
  await app.page
    .getByLabel('Files to upload')
    .setInputFiles({ name: 'note.txt', mimeType: 'text/plain', buffer: Buffer.from('kept on every replica') });
  await app.page.getByRole('button', { name: 'Upload 1 file' }).click();
  await expect(object(app, 'note.txt')).toBeVisible();
  const leader = await leaderOfBucket(app);
  const [first, second] = ['n1', 'n2', 'n3'].filter((node) => node !== leader);

  await app.command(`Kill ${first}`, { hold: true });
  await app.command(`Kill ${leader}`, { hold: true });
  expect(second).toBeDefined();
  await expect(app.page.getByText('No quorum: the bucket is read-only')).toBeVisible({ timeout: ELECTION_MS });
  await object(app, 'note.txt').click();
  await expect(inspector(app)).toContainText('kept on every replica', { timeout: ELECTION_MS });

  await app.page
    .getByLabel('Files to upload')
    .setInputFiles({ name: 'late.txt', mimeType: 'text/plain', buffer: Buffer.from('x') });
  await app.page.getByRole('button', { name: 'Upload 1 file' }).click();
  // The remaining replica either refuses the upload at once, or accepts it because it has not yet noticed that the
  // other two replicas are gone.
  await expect(transfers(app)).toContainText(/waiting for quorum|(leader|got no answer).*not started/, {
    timeout: ELECTION_MS,
  });
});

async function newBucket(app: App, name: string): Promise<void> {
  await app.ready();
  await app.open('Objects');
  await app.page.getByRole('button', { name: 'New object bucket' }).first().click();
  await app.page.getByRole('textbox', { name: 'Name' }).fill(name);
  // Closing the form with Esc keeps the typed name.
  await app.page.keyboard.press('Escape');
  await app.page.getByRole('button', { name: 'New object bucket' }).first().click();
  await expect(app.page.getByRole('textbox', { name: 'Name' })).toHaveValue(name);
  await app.page.getByRole('button', { name: 'Create bucket' }).click();
  await expect(app.page.getByRole('heading', { name: `${name} is empty` })).toBeVisible();
}

async function leaderOfBucket(app: App): Promise<string> {
  const plate = app.page.getByRole('main').getByText(/^n[123], leader$/);
  return ((await plate.textContent()) ?? '').slice(0, 2);
}

function object(app: App, name: string): Locator {
  return app.page.getByRole('grid', { name: /^Objects of / }).getByRole('row', { name });
}

function inspector(app: App): Locator {
  return app.page.getByRole('complementary', { name: /^Object / });
}

function transfers(app: App): Locator {
  return app.page.getByRole('region', { name: 'Transfers' });
}
