import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, headers } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import { CanvasPage } from '../../pages/canvas-page.ts';
import { VERDICT_TIMEOUT_MS } from '../../pages/lab-page.ts';
import { savePicture } from '../../pages/save-picture.ts';
import { startShop } from '../../pages/shop-programs.ts';

// `npm run pictures` runs this file. Each test makes one picture of the README or the manual.

// The tests run one after the other, because all use the default ports (4222 and up), which the pictures show. Stop
// your own lab before you run them.
test.describe.configure({ mode: 'default' });
test.use({ colorScheme: 'dark', firstPort: 4222 });

test('first-screen', async ({ app }) => {
  await app.ready();
  await expect(app.cluster.node('n1')).toContainText(/Uptime\s*[1-9]\d s/);
  await savePicture(app.page, 'first-screen');
});

test('messages', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  const connection = await connect({ name: 'checkout', servers: `127.0.0.1:${lab.firstPort}` });
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3, allow_direct: true });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  for (let id = 1; id <= 400; id += 1) {
    const order = {
      id,
      customer: `c-${(id * 37) % 90}`,
      total: ((id * 13.7) % 200) | 0,
      lines: [{ sku: 'TX-1180', count: 2 }],
    };
    const traced = headers();
    traced.set('Trace-Id', `trace-${id}`);
    const subject = `orders.${id % 3 === 0 ? 'us' : 'eu'}.${['created', 'paid', 'shipped', 'created'][id % 4]}`;
    await jetstream(connection).publish(subject, JSON.stringify(order), { msgID: `order-${id}`, headers: traced });
  }
  await connection.close();
  await page.goto(new URL('/streams/ORDERS/messages', page.url()).href);
  await page.getByRole('main').getByText('397', { exact: true }).click();
  await expect(page.getByRole('main')).toContainText('trace-397');
  await savePicture(page, 'messages');
});

test('trace', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  await using shop = await startShop(lab.firstPort);
  await shop.order(1);
  await shop.order(2);
  await expect.poll(async () => (await shop.manager.consumers.info('PAYMENTS', 'pack')).ack_floor.stream_seq).toBe(2);
  // With all other leaders on other nodes, the kill holds up only the payment.
  const { streams, consumers } = shop.manager;
  const leaderOf = async (stream: string, consumer?: string) =>
    (await (consumer ? consumers.info(stream, consumer) : streams.info(stream))).cluster?.leader;
  const [doomed = '', hold] = [await leaderOf('PAYMENTS'), { timeout: 30_000 }];
  for (const [stream, consumer] of [['ORDERS'], ['KV_status'], ['ORDERS', 'charge'], ['PAYMENTS', 'pack']] as const) {
    if ((await leaderOf(stream, consumer)) === doomed) await shop.stepDown(stream, consumer);
    await expect(async () => expect([doomed, undefined]).not.toContain(await leaderOf(stream, consumer))).toPass(hold);
  }
  await app.cluster.kill(doomed);
  await shop.order(3);
  await page.goto(new URL('/live/traces/stream/ORDERS/3', page.url()).href);
  await expect(page.getByRole('region', { name: 'Summary' })).toContainText('Reached mailer', hold);
  await page.getByRole('row', { name: /payments delivery 2/ }).click();
  await expect(page.getByRole('complementary', { name: 'Call' })).toContainText('traceparent');
  await savePicture(page, 'trace');
});

test('play', async ({ app }) => {
  const { page } = app;
  const canvas = new CanvasPage(page);
  await app.ready();
  await app.open('Designer');
  await page.getByRole('button', { name: /^Sample: shop/ }).click();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await canvas.click(canvas.box('Service shipping'));
  await expect.poll(async () => (await canvas.figuresOf('shipping')).waiting, { timeout: 60_000 }).toBeGreaterThan(160);
  await savePicture(page, 'play');
});

test('cluster-failover', async ({ app }) => {
  const { page } = app;
  await app.ready();
  await page.getByRole('button', { name: 'Show me a failover' }).click();
  const leader = await app.cluster.leaderName('ORDERS');
  await expect(app.cluster.node(leader)).toContainText(/Uptime\s*[2-9]\d s/);
  await app.cluster.kill(leader);
  await expect(page.getByRole('status', { name: 'Failover guide' })).toContainText('Publishers waited');
  await app.cluster.leaderOf('ORDERS').press('Enter');
  await expect(page.getByRole('main')).toContainText('new stream leader');
  await savePicture(page, 'cluster-failover');
});

test('faults', async ({ app }) => {
  await app.ready();
  await app.faults.link('n1-n2').press('Enter');
  await app.faults.figure('Delay').fill('120');
  await app.page.keyboard.press('Enter');
  await expect(app.faults.link('n1-n2')).toContainText('+120 ms');
  await app.command('isolate n3');
  await expect(app.cluster.node('n3')).toHaveAccessibleName(/isolated/);
  await expect(app.page.getByRole('list', { name: 'Faults on the link n1 to n2' })).toContainText('Proved');
  await savePicture(app.page, 'faults');
});

test('experiment-verdict', async ({ app }) => {
  await app.ready();
  await app.lab.open('Experiments');
  await app.page.getByText('Kill the leader under load').first().click();
  await app.lab.runButton.click();
  await expect(app.lab.state).toContainText('Pass', { timeout: VERDICT_TIMEOUT_MS });
  await savePicture(app.page, 'experiment-verdict');
});
