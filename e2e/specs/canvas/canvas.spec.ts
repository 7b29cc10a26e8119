import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import type { App } from '../../pages/app.ts';
import { CanvasPage } from '../../pages/canvas-page.ts';
import { hold } from '../../pages/hold.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

const MAX_GESTURES = 25;

async function newDesign(app: App): Promise<CanvasPage> {
  await app.ready();
  await app.command('New design');
  await expect(app.page.getByRole('textbox', { name: 'Name' })).toBeFocused();
  await app.page.getByRole('button', { name: 'Create design' }).press('Enter');
  const canvas = new CanvasPage(app.page);
  await expect(canvas.map).toBeVisible();
  return canvas;
}

/** The node that leads ORDERS, as its box shows it. */
async function leaderOn(canvas: CanvasPage): Promise<string> {
  const plate = canvas.map.getByRole('group', { name: 'Figures of ORDERS' }).getByTitle('leader');
  return (await plate.textContent())?.split(',')[0] ?? '';
}

/**
 * Asserts that the service billing, which reads orders through a consumer, has lost none. The service shipping must
 * have lost some, because it reads over core NATS and was stopped.
 */
async function expectFinalBalance(canvas: CanvasPage): Promise<void> {
  await expect(canvas.balance).toContainText('Final balance');
  const [billing, shipping] = [await canvas.figuresOf('billing', 'orders.created'), await canvas.figuresOf('shipping')];
  expect(billing.handled).toBeGreaterThan(0);
  expect(billing).toMatchObject({ sent: billing.handled + billing.waiting, lost: 0 });
  expect(shipping.lost).toBeGreaterThan(0);
  expect(shipping.sent).toBe(shipping.handled + shipping.waiting + shipping.lost);
}

test('a user draws a system, plays it, stops a reader, kills the leader and reads the balance', async ({ app }) => {
  const { page } = app;
  const canvas = await newDesign(app);

  await test.step('draws', async () => {
    for (const [service, subject] of [
      ['checkout', 'orders.created'],
      ['gateway', 'payments.captured'],
    ] as const) {
      await canvas.click(page.getByRole('button', { name: 'New service' }));
      await canvas.name(service);
      await canvas.draw(service, 'subjects');
      await canvas.name(subject);
    }
    await canvas.draw('orders.created', 'stores');
    await canvas.name('ORDERS');
    await canvas.draw('ORDERS', 'readers');
    await canvas.name('billing');
    await canvas.draw('payments.captured', 'readers');
    await canvas.name('shipping');
    await canvas.draw('gateway', 'stores');
    await canvas.name('prices');
    await canvas.draw('prices', canvas.box('Service billing'));
    expect(canvas.gestures).toBeLessThanOrEqual(MAX_GESTURES);
    await meetsAA(page, 'a drawing');
  });

  await test.step('plays and breaks it', async () => {
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await expect.poll(async () => (await canvas.figuresOf('shipping')).handled).toBeGreaterThan(0);
    await canvas.click(canvas.box('Service shipping'));
    await page.getByRole('button', { name: 'Stop shipping' }).click();
    await expect(canvas.map.getByText(/\d lost/)).toBeVisible();
    const leader = await leaderOn(canvas);
    const node = page.getByRole('group', { name: `Node ${leader}` });
    await hold(page, node.getByRole('button', { name: /Kill −9/ }));
    await expect.poll(() => leaderOn(canvas)).not.toBe(leader);
    const { handled } = await canvas.figuresOf('billing');
    await expect.poll(async () => (await canvas.figuresOf('billing')).handled).toBeGreaterThan(handled);
    await meetsAA(page, 'a drawing that plays');
    await node.getByRole('button', { name: /Start/ }).click();
  });

  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  await expectFinalBalance(canvas);
  await canvas.balance.getByRole('button', { name: /consumer/ }).click();
  await expect(canvas.map.getByRole('button', { name: /^Consumer shipping/ })).toBeVisible();
});

test('a user draws, plays and breaks the same system by keyboard', async ({ app }) => {
  const { page } = app;
  const canvas = await newDesign(app);
  await page.keyboard.press('Alt+4');
  await expect(canvas.map).toBeFocused();

  for (const [service, subject] of [
    ['checkout', 'orders.created'],
    ['gateway', 'payments.captured'],
  ] as const) {
    await canvas.press('v');
    await canvas.name(service);
    await canvas.drawByKeys(/^Publish a new subject/);
    await canvas.name(subject);
  }
  await canvas.drawByKeys(/^New reader: Subscribe/);
  await canvas.name('shipping');
  await canvas.arrowsTo('Subject orders.created');
  await canvas.drawByKeys(/^Store/);
  await canvas.name('ORDERS');
  await canvas.drawByKeys(/consumer/);
  await canvas.name('billing');
  await canvas.arrowsTo('Service gateway');
  await canvas.drawByKeys(/^Put into a new bucket/);
  await canvas.name('prices');
  expect(canvas.gestures).toBeLessThanOrEqual(MAX_GESTURES);

  await canvas.arrowsTo('Service shipping');
  await canvas.tabTo(page.getByRole('button', { name: 'Play', exact: true }), 'Shift+Tab');
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await canvas.figuresOf('shipping')).handled).toBeGreaterThan(0);
  await canvas.tabTo(page.getByRole('button', { name: 'Stop shipping' }));
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await canvas.figuresOf('shipping')).lost).toBeGreaterThan(0);
  const leader = await leaderOn(canvas);
  const node = page.getByRole('group', { name: `Node ${leader}` });
  await canvas.tabTo(node.getByRole('button', { name: /Kill −9/ }), 'Shift+Tab');
  await page.keyboard.down('Enter');
  await expect(node).toContainText('down');
  await page.keyboard.up('Enter');
  await expect.poll(() => leaderOn(canvas)).not.toBe(leader);
  await canvas.tabTo(page.getByRole('button', { name: 'Stop', exact: true }), 'Shift+Tab');
  await page.keyboard.press('Enter');
  await expectFinalBalance(canvas);
});

test('the canvas says what a line would do, fixes a warning on its line, and undoes every gesture', async ({
  app,
  lab,
}) => {
  const { page } = app;
  const file = join(lab.workspace, 'designs', 'shop.yaml');
  cpSync(join(import.meta.dirname, '../../../src-main/features/design/model/system/testing/shop-of-pipes.yaml'), file);
  await app.ready();
  await page.goto(new URL('/designer/shop/system', page.url()).href);
  const canvas = new CanvasPage(page);
  const saved = () => readFileSync(file, 'utf8');
  const original = saved();

  await canvas.drag('orders.{region}.cancelled', canvas.box('Stream AUDIT'));
  await expect(page.getByRole('status').filter({ hasText: 'ORDERS stores it already' })).toBeVisible();
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expect(page.getByRole('button', { name: 'Undo', exact: true })).toBeDisabled();

  await canvas.map.getByRole('button', { name: /through a consumer/ }).click();
  await expect(canvas.box('Consumer shipping')).toHaveAccessibleName(/created/);
  await canvas.click(canvas.box('Service billing'));
  await page.keyboard.press('ControlOrMeta+d');
  await canvas.click(canvas.box('Stream AUDIT'));
  await page.keyboard.press('Delete');
  await expect.poll(saved).not.toContain('AUDIT');

  await canvas.click(canvas.box('Service gateway'));
  await page.keyboard.press('F2');
  await canvas.name('psp');
  await expect.poll(saved).toContain('psp');

  for (let gestures = 0; gestures < 4; gestures += 1) await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(saved).toBe(original);
});

test('one click on Streams shows the running cluster on the canvas', async ({ app, lab }) => {
  await app.ready();
  const client = await connect({ port: lab.firstPort });
  const manager = await jetstreamManager(client);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'] });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  await client.request('orders.created');
  await new Kvm(client).create('prices');
  await new Objm(client).create('images');
  await client.close();

  await app.open('Streams');
  await app.page.getByRole('button', { name: 'Show on canvas' }).click();

  const canvas = new CanvasPage(app.page);
  await expect(canvas.box('Consumer billing')).toBeVisible();
  await app.page.getByRole('button', { name: 'Save as design' }).click();
  await app.page.getByRole('radio', { name: 'By domain' }).click();
  await expect(canvas.box('Subject orders.created')).toBeVisible();
  for (const bucket of ['prices', 'images'])
    await expect(canvas.map.getByRole('button', { name: `${bucket}: on the cluster` })).toBeVisible();
  await expect(canvas.map.getByRole('button', { name: 'ORDERS: on the cluster' })).toBeVisible();
});

test('edits while it plays lose and repeat nothing, and another design can stop it', async ({ app }) => {
  const { page } = app;
  const canvas = await newDesign(app);
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  await expect(canvas.map).toBeFocused();
  await canvas.press('v');
  await canvas.name('checkout');
  await canvas.draw('checkout', 'subjects');
  await canvas.name('orders.created');
  await canvas.draw('orders.created', 'stores');
  await canvas.name('ORDERS');
  await button('Play').click();
  const sent = async () => (await canvas.figuresOf('–')).sent;
  await expect.poll(sent).toBeGreaterThan(0);

  await canvas.draw('ORDERS', 'readers');
  const before = await sent();
  await expect.poll(sent).toBeGreaterThan(before + 5);
  await canvas.name('billing');
  await expect.poll(async () => (await canvas.figuresOf('billing')).handled).toBeGreaterThan(before);
  await expect(canvas.balance.getByRole('cell', { name: 'reader', exact: true })).toHaveCount(0);

  await canvas.click(canvas.box('Stream ORDERS'));
  await canvas.press('F2');
  await canvas.map.getByRole('textbox').fill('SALES');
  await canvas.press('Enter');
  await expect(canvas.map.getByText(/The server cannot rename a stream/)).toBeVisible();
  await canvas.press('Escape');

  await app.command('New design');
  await button('Create design').click();
  await button(/^Stop .*, which plays$/).click();
  await expect(button('Play')).toBeVisible();
});
