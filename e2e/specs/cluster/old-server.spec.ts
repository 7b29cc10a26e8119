import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import type { Page } from '@playwright/test';
import { ConfiguredServer, oldServerProgram } from '#broker/testing/index.ts';
import { expect, test } from '../../fixtures.ts';
import type { Lab } from '../../lab.ts';
import type { App } from '../../pages/app.ts';

/** Paths of the window, each with a text that appears once its data has loaded. */
const FEW: Places = {
  '/streams': /orders\.\*/,
  '/streams/ORDERS/messages': /orders\.1/,
  '/streams/ORDERS/consumers/billing': /billing/,
  '/cluster': /not in the system account/,
};
const ALL: Places = {
  ...FEW,
  '/streams/ORDERS': /orders\.\*/,
  '/streams/ORDERS/overview': /orders\.\*/,
  '/streams/ORDERS/consumers': /billing/,
  '/streams/ORDERS/config': /Retention/,
  '/streams/ORDERS/edit': /ORDERS/,
  '/streams/ORDERS/new-consumer': /consumer/,
  '/streams/ORDERS/consumers/billing/by-hand': /billing/,
  '/streams/ORDERS/consumers/billing/config': /Ack/,
  '/streams/ORDERS/consumers/billing/edit': /billing/,
  '/consumers': /billing/,
  '/new-stream': /Event log/,
  '/dead-letters': /dead letter|gave up|No /i,
  '/snapshots': /snapshot|backup/i,
  '/kv': /settings/,
  '/kv/settings': /colour/,
  '/kv/settings/colour': /blue/,
  '/new-bucket': /bucket/i,
  '/objects': /files/,
  '/objects/files': /a\.txt/,
  '/live': /Live/,
  '/designer': /Designer/,
  '/connections': /Account on old/,
  '/settings': /Settings/,
};
type Places = Record<string, RegExp>;

const isLong = process.env['JETLAB_E2E_LONG'] === '1';
const old = await oldServerProgram();

test('nats-server 2.10 behind a context: no screen has a raw error, and what it does not know is off', async ({
  app,
  lab,
}) => {
  test.skip('absent' in old, 'absent' in old ? old.absent : '');
  await using server = await ConfiguredServer.start('', 'path' in old ? old.path : '');
  await walk(app, lab, server);

  const { page } = app;
  await page.evaluate(() => location.assign('/context/old/streams/ORDERS/consumers/billing'));
  await expect(page.getByRole('button', { name: 'Pause billing' })).toBeDisabled();
  await expect(page.getByText('This needs nats-server 2.11.0.').first()).toBeAttached();
});

test('the server of today behind a context: no screen has a raw error', async ({ app, lab }) => {
  test.skip(!isLong, 'JETLAB_E2E_LONG=1 runs this');
  await using server = await ConfiguredServer.start('');
  await walk(app, lab, server);
});

/**
 * Fills an external server with test data, and opens Jetlab's screens on that server. If `isLong` is true, also creates
 * a stream and buckets through the window.
 */
async function walk(app: App, lab: Lab, server: ConfiguredServer): Promise<void> {
  const connection = await server.connect();
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.*'] });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  await jetstream(connection).publish('orders.1', '{"id":1}');
  await (await new Kvm(connection).create('settings')).put('colour', 'blue');
  await (await new Objm(connection).create('files')).putBlob({ name: 'a.txt' }, new TextEncoder().encode('hello'));
  await lab.addContext('old', { url: `127.0.0.1:${server.clientPort}` });
  await lab.allowChanges('old');
  const { page } = app;
  const raw = rawErrors(page);
  await app.ready();

  for (const [place, text] of Object.entries(isLong ? ALL : FEW)) {
    await test.step(place, async () => {
      await page.evaluate((path) => location.assign(`/context/old${path}`), place);
      await expect(page.getByRole('main').getByText(text).first()).toBeVisible();
      expect(raw).toEqual([]);
    });
  }

  if (isLong) {
    await test.step('new streams and buckets', async () => {
      await app.open('Streams');
      await app.streams.openForm();
      await app.streams.fill({ name: 'PAYMENTS', subjects: 'payments.>' });
      await app.streams.submit();
      await expect(page.getByText('payments.>').first()).toBeVisible();
      await app.open('Objects');
      await page.getByRole('button', { name: 'New object bucket' }).first().click();
      await page.getByRole('textbox', { name: 'Name' }).fill('assets');
      await page.getByRole('button', { name: 'Create bucket' }).click();
      await expect(page.getByRole('heading', { name: 'assets is empty' })).toBeVisible();
      await page.evaluate(() => location.assign('/context/old/new-bucket'));
      await page.getByRole('textbox', { name: /^Name/ }).fill('flags');
      await page.getByRole('button', { name: 'Create bucket' }).click();
      await expect(page.getByText('flags').first()).toBeVisible();
      expect(raw).toEqual([]);
    });
  }
}

/** Collects the server errors that reach the window without an explanation. */
function rawErrors(page: Page): string[] {
  const found: string[] = [];
  page.on('websocket', (socket) =>
    socket.on('framereceived', ({ payload }) => {
      const text = payload.toString();
      if (/"code":"(?:server-refused|server-timeout|no-leader|unexpected)"/.test(text)) found.push(text.slice(0, 500));
    }),
  );
  return found;
}
