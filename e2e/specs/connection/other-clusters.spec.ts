import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import type { Page } from '@playwright/test';
import { ConfiguredServer, startConfiguredCluster, until } from '#broker/testing/index.ts';
import { expect, test } from '../../fixtures.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

test('a user opens a context of the nats command line, and copies a stream into the lab', async ({
  app,
  lab,
}, info) => {
  await using server = await ConfiguredServer.start('authorization { user: "ann", password: "s3cret" }');
  const connection = await server.connect({ user: 'ann', pass: 's3cret' });
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.*'] });
  for (const at of [1, 2, 3]) await jetstream(connection).publish(`orders.${at}`, `{"id":${at}}`);
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit', deliver_policy: 'new' });
  const login = { user: 'ann', password: 's3cret' };
  await lab.addContext('shop', { url: `nats://127.0.0.1:${server.clientPort}`, ...login, color_scheme: 'red' });
  await lab.addContext('broken', { url: '127.0.0.1', creds: '/gone.creds' });
  const { page } = app;
  const clicks = await countClicks(page);
  await app.ready();

  await test.step('two clicks lead from the lab to the streams of the context', async () => {
    await page.getByRole('button', { name: 'Local cluster' }).click();
    await page.getByRole('navigation', { name: 'Other clusters' }).getByRole('button', { name: 'shop' }).click();
    await expect(page.getByRole('row', { name: /ORDERS/ })).toBeVisible();
    expect(await clicks()).toBe(2);
  });

  await test.step('the palette finds a consumer before any screen has listed it', async () => {
    await page.keyboard.press('ControlOrMeta+k');
    await app.palette.getByRole('combobox').fill('diagnose billing');
    await expect(app.palette.getByRole('option', { name: /Diagnose ORDERS\/billing/ })).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await test.step('and four more to a copy of one in the lab', async () => {
    await page.getByRole('row', { name: /ORDERS/ }).dblclick();
    await page.getByRole('button', { name: 'Copy ORDERS to the lab' }).click();
    await page.getByRole('button', { name: 'Copy', exact: true }).click();
    await expect(page.getByText(/Copied 3 messages/)).toBeVisible();
    expect(await clicks()).toBe(6);
    await page.getByRole('button', { name: 'Open in the lab' }).click();
    await expect(page.getByRole('button', { name: 'Local cluster' })).toBeVisible();
    await expect(page.getByRole('row', { name: /ORDERS orders\.\* 3 / })).toBeVisible();
  });

  await test.step('back on the servers of the context', async () => {
    await page.getByRole('button', { name: 'Local cluster' }).click();
    await page.getByRole('navigation', { name: 'Other clusters' }).getByRole('button', { name: 'shop' }).click();
    await expect(page.getByRole('button', { name: /^shop/ })).toBeVisible();
  });

  await test.step('the palette of the lab finds a connection by its name', async () => {
    await page.goto(new URL('/cluster', page.url()).href);
    await app.ready();
    await page.keyboard.press('ControlOrMeta+k');
    await app.palette.getByRole('combobox').fill('shop');
    await app.palette.getByRole('option', { name: /Open shop/ }).click();
    await expect(page.getByRole('button', { name: /^shop/ })).toBeVisible();
  });

  await test.step('the health is that of the context, and what belongs to the lab offers the way back', async () => {
    await app.open('Monitor');
    await expect(page.getByRole('heading', { name: 'No findings' })).toBeVisible();
    await expect(page.getByText(/ checks of .+ not checked/)).toBeVisible();
    await page.getByRole('link', { name: 'Logs' }).click();
    await expect(page.getByRole('heading', { name: 'The log of each node belongs to the lab' })).toBeVisible();
  });

  await test.step('the connection is read-only, until the user types its name', async () => {
    await app.open('Connect');
    await page.getByRole('button', { name: 'Allow changes on shop' }).click();
    const dialog = page.getByRole('alertdialog', { name: 'Allow changes on shop' });
    await dialog.getByRole('textbox').fill('shop');
    await dialog.getByRole('button', { name: 'Allow changes' }).click();
    await expect(dialog).toBeHidden();
  });

  await test.step('the palette offers nothing that only the lab can do', async () => {
    await page.keyboard.press('ControlOrMeta+k');
    const palette = page.getByRole('dialog');
    await palette.getByRole('combobox').fill('ORDERS');
    await expect(palette.getByRole('option', { name: /Purge ORDERS/ })).toBeVisible();
    await expect(palette.getByRole('option', { name: /Kill|load on/ })).toHaveCount(0);
    await page.keyboard.press('Escape');
  });

  await test.step('the Cluster screen shows the server without controls, and which login would show more', async () => {
    await app.open('Cluster');
    await expect(page.getByText(/The login of shop is not in the system account/)).toBeVisible();
    await expect(page.getByRole('listitem', { name: /^N/ })).toBeVisible();
    await expect(page.getByRole('button', { name: /Kill|Stop|Start/ })).toHaveCount(0);
    await meetsAA(page, 'Cluster of other servers');
    await page.screenshot({ path: info.outputPath('cluster.png') });
  });

  await test.step('an address makes a connection, which is tested before it is saved', async () => {
    await app.open('Connect');
    await page.getByRole('button', { name: 'New connection' }).click();
    await page.getByLabel('Address').fill(`nats://ann:s3cret@127.0.0.1:${server.clientPort}`);
    await page.getByLabel('Name', { exact: true }).fill('My shop');
    await page.getByRole('button', { name: 'Test', exact: true }).click();
    await expect(page.getByText('The connection works')).toBeVisible();
    await meetsAA(page, 'New connection');
    await page.getByRole('button', { name: 'Save' }).click();
    await expect(page.getByRole('button', { name: 'Open My shop' })).toBeVisible();
  });

  await test.step('a read-only connection refuses changes and says why', async () => {
    await app.open('Connect');
    await expect(page.getByText('Jetlab cannot read /gone.creds: the file does not exist.')).toBeVisible();
    await page.getByRole('button', { name: 'Make shop read-only' }).click();
    await expect(page.getByRole('button', { name: 'Allow changes on shop' })).toBeVisible();
    await meetsAA(page, 'Connections');
    await page.screenshot({ path: info.outputPath('connections.png') });
    await app.open('Streams');
    await page.getByRole('row', { name: /ORDERS/ }).dblclick();
    await expect(page.getByRole('button', { name: /^Delete/ })).toBeDisabled();
  });
});

test('a login that may not list the streams is told so, and can diagnose one by its address', async ({ app, lab }) => {
  const permissions = 'permissions: { publish: { deny: ["$JS.API.STREAM.LIST", "$JS.API.STREAM.NAMES"] } }';
  await using server = await ConfiguredServer.start(
    `authorization { users: [{ user: "ann", password: "s3cret", ${permissions} }] }`,
  );
  const connection = await server.connect({ user: 'ann', pass: 's3cret' });
  await (await jetstreamManager(connection)).streams.add({ name: 'ORDERS', subjects: ['orders.*'] });
  await lab.addContext('shop', { url: `nats://127.0.0.1:${server.clientPort}`, user: 'ann', password: 's3cret' });
  const { page } = app;
  await app.ready();
  await page.getByRole('button', { name: 'Local cluster' }).click();
  await page.getByRole('navigation', { name: 'Other clusters' }).getByRole('button', { name: 'shop' }).click();
  await expect(page.getByRole('heading', { name: 'This login may not list the streams' })).toBeVisible();

  const address = new URL(page.url());
  address.pathname += '/ORDERS';
  await page.goto(address.href);
  await page.getByRole('button', { name: /^Diagnose/ }).click();

  await expect(page.getByRole('dialog')).toContainText('Came in');
});

test('the system account shows nine servers, whatever their names, and the Raft groups of all accounts', async ({
  app,
  lab,
}, info) => {
  const names = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((at) => `Shop.EU-${at}`);
  await using cluster = await startConfiguredCluster(names, { cluster: 'Shop.EU' });
  const [server] = cluster.servers;
  const connection = await server.connect({ user: 'app', pass: 'app' });
  const manager = await jetstreamManager(connection, { checkAPI: false });
  const orders = { name: 'ORDERS', subjects: ['orders.*'], num_replicas: 5 };
  await until('a stream with five replicas', () => manager.streams.add(orders).catch(() => null));
  await lab.addContext('system', { url: `127.0.0.1:${server.clientPort}`, user: 'sys', password: 'sys' });
  const { page } = app;

  await page.evaluate(() => location.assign('/context/system/cluster'));

  for (const name of names) {
    await expect(page.getByRole('listitem', { name }).getByText('8 of 8')).toBeVisible();
  }
  await expect(page.getByRole('button', { name: 'Show roles for ORDERS R5' })).toBeVisible();
  await expect(page.getByText('ORDERS: leader')).toHaveCount(1);
  await expect(page.getByText('ORDERS: follower')).toHaveCount(4);
  await page.screenshot({ path: info.outputPath('nine.png') });
});

/** Counts every click from now on, also after the page has loaded again. */
async function countClicks(page: Page): Promise<() => Promise<number>> {
  const listen = () => {
    const count = () => sessionStorage.setItem('clicks', String(Number(sessionStorage.getItem('clicks')) + 1));
    addEventListener('click', count, { capture: true });
  };
  await page.addInitScript(listen);
  await page.evaluate(listen);
  return () => page.evaluate(() => Number(sessionStorage.getItem('clicks')));
}
