import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { connect } from '@nats-io/transport-node';
import type { Locator } from '@playwright/test';
import { expect, NO_SERVER, test } from '../../desktop/fixtures.ts';
import { App } from '../../pages/app.ts';

test('a right click in a field cuts and pastes', async ({ startApp, user }) => {
  const desktop = await startApp({ env: NO_SERVER });
  const app = new App(await desktop.window());
  await user.focused(/^Cluster/);
  await desktop.evaluate(({ Menu }) => {
    const { popup } = Menu.prototype;
    Menu.prototype.popup = function (options) {
      this.once('menu-will-show', () =>
        Object.assign(globalThis, { shown: this.items.filter(({ enabled }) => enabled).map(({ label }) => label) }),
      );
      popup.call(this, { ...options, callback: () => Object.assign(globalThis, { shown: [] }) });
    };
  });
  const shown = () => desktop.evaluate(() => (globalThis as { shown?: string[] }).shown);
  await user.press('ctrl+k');
  const field = app.palette.getByRole('combobox');
  const words = 'a text that reaches from the left edge of the field to well beyond its middle';
  await field.fill(words);
  await field.selectText();
  const place = await desktop.placeOf(field);

  for (const [entry, left] of [
    ['Cut', ''],
    ['Paste', words],
  ] as const) {
    await user.click(place, 3);
    await expect.poll(async () => (await shown())?.[0]).toBe(entry);
    await user.press('Down', 'Return');
    await expect(field).toHaveValue(left);
  }
});

test('each thing has its actions on a right click and on the menu key', async ({ startApp, user, lab }) => {
  const desktop = await startApp();
  const page = await desktop.window();
  const app = new App(page);
  await app.ready();
  await using client = await connect({ port: lab.firstPort, name: 'shop' });
  const manager = await jetstreamManager(client);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.*'] });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  await jetstream(client).publish('orders.created', '{}');
  const settings = await new Kvm(client).create('settings');
  await settings.put('colour', 'red');
  await (await new Objm(client).create('assets')).putBlob({ name: 'logo.txt' }, Buffer.from('logo'));
  const menu = page.getByRole('menu');
  const main = page.getByRole('main');
  const leave = async () => {
    await user.press('Escape');
    await expect(menu).toBeHidden();
    // The focus comes back with the next frame, and a key before that reaches nothing.
    await expect(main.locator(':focus')).toBeAttached();
  };
  const check = async (path: string, thing: Locator, entry: RegExp) => {
    await desktop.startAgain(`jetlab://open${path}`);
    await user.click(await desktop.placeOf(thing), 3);
    await expect(menu.getByRole('menuitem', { name: entry }).first()).toBeVisible();
    await leave();
    await user.press('Menu');
    await expect(menu.getByRole('menuitem', { name: entry }).first()).toBeVisible();
  };
  const things: [string, Locator, RegExp][] = [
    ['/cluster', app.cluster.node('n2'), /Restart/],
    ['/streams', app.streams.row('ORDERS'), /Purge/],
    ['/streams/ORDERS/consumers', main.getByRole('row', { name: /billing/ }), /Pause/],
    ['/streams/ORDERS/messages', main.getByRole('row', { name: /orders.*created/ }), /Publish again/],
    ['/streams/ORDERS/overview', main.getByRole('button', { name: /orders.created/ }), /Copy subject/],
    ['/objects/assets', main.getByRole('row', { name: /logo.txt/ }), /Download/],
    ['/live/programs', main.getByText('orders.created').first(), /Send again/],
  ];
  for (const [path, thing, entry] of things) {
    await test.step(path, async () => {
      await check(path, thing, entry);
      await leave();
    });
  }

  await check('/kv/settings', main.getByRole('treeitem', { name: /colour/ }), /Delete/);
  await menu.getByRole('menuitem', { name: /Copy key/ }).click();
  await expect.poll(() => desktop.evaluate(({ clipboard }) => clipboard.readText())).toBe('colour');
});
