import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { expect, test } from '../../fixtures.ts';
import { hold } from '../../pages/hold.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

const PLAN = `version: 1
name: shop
subjects:
  - { subject: "orders.{order}.made", durability: loss-critical, publishers: [till], subscribers: [billing] }
  - { subject: orders.lost, durability: loss-critical }
streams:
  - { name: ORDERS, subjects: [orders.>], max_age: 30d }
`;

test('a user watches traffic, compares environments, renames live subjects, and takes a step back', async ({
  app,
  lab,
}) => {
  await using server = await ConfiguredServer.start('');
  const staging = await server.connect();
  await (await jetstreamManager(staging)).streams.add({ name: 'ORDERS', subjects: ['orders.>'] });
  await lab.addContext('staging', { url: `nats://127.0.0.1:${server.clientPort}` });
  const { page } = app;
  await app.ready();
  const till = await connect({ port: lab.firstPort, name: 'till' });
  const billing = await connect({ port: lab.firstPort, name: 'billing' });
  billing.subscribe('orders.*.made');
  let order = 4_711;
  const selling = setInterval(() => {
    till.publish(`orders.${order++ % 40}.made`, '{"total":5}');
    till.publish('stock.moved', '{}');
  }, 20);

  await test.step('applies a design', async () => {
    await app.open('Designer');
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'Open file' }).click();
    await (await chooser).setFiles({ name: 'shop.yaml', mimeType: 'application/yaml', buffer: Buffer.from(PLAN) });
    await page.getByRole('button', { name: 'Compare with cluster' }).click();
    await page.getByRole('button', { name: /^Apply/ }).click();
    await expect(page.getByRole('heading', { name: 'Plan applied' })).toBeVisible();
  });

  await test.step('sees in the traffic who uses which subject, and what the design does not know', async () => {
    await app.open('Designer');
    await page.getByRole('link', { name: 'Traffic' }).click();
    await meetsAA(page, 'no traffic yet');
    await page.getByRole('button', { name: 'Listen', exact: true }).click();
    await expect(page.getByRole('row', { name: /^orders\..*\.made .*till billing/ })).toBeVisible();
    await page.getByRole('button', { name: /^Compare with/ }).click();
    await page.getByRole('option', { name: 'Compare with shop' }).click();
    await expect(page.getByRole('row', { name: /^stock\.moved Not in the plan/ })).toBeVisible();
    await expect(page.getByText('1 planned subject without a message')).toBeVisible();
    await page.getByRole('button', { name: 'Stop listening' }).click();
    await expect(page.getByRole('status').filter({ hasText: 'ended' })).toBeVisible();
    await meetsAA(page, 'traffic');
  });

  await test.step('compares the lab with another cluster', async () => {
    await page.getByRole('link', { name: 'Environments' }).click();
    await page.getByText('staging', { exact: true }).click();
    await page.getByRole('button', { name: 'Compare', exact: true }).click();
    await expect(page.getByRole('row', { name: /^max_age/ })).toBeVisible();
    await meetsAA(page, 'environments');
  });

  await test.step('plans a rename and applies its first phase', async () => {
    await page.getByRole('link', { name: 'Rename' }).click();
    await meetsAA(page, 'no rename yet');
    await page.getByLabel('Old name').fill('orders.>');
    await page.getByLabel('New name').fill('shop.order.>');
    await page.getByRole('button', { name: 'Plan the rename' }).click();
    await expect(page.getByRole('row', { name: /^till n\d publishes orders\./ }).first()).toBeVisible();
    await page.getByRole('button', { name: 'Apply phase' }).click();
    await expect(page.getByRole('heading', { name: 'Plan applied' })).toBeVisible();
    await meetsAA(page, 'rename');
  });

  const heading = (name: string) => page.getByRole('heading', { name });
  const compare = async (): Promise<void> => {
    await app.open('Designer');
    await page.getByRole('link', { name: 'Designs' }).click();
    await page.getByRole('row', { name: /^shop/ }).dblclick();
    await page.getByRole('button', { name: 'Compare with cluster' }).click();
  };

  await test.step('sees that an apply keeps the rename, and goes back to it', async () => {
    await compare();
    await expect(heading('The cluster matches the plan')).toBeVisible();
    await expect(page.getByText('orders.> is being renamed to shop.order.>.')).toBeVisible();
    await meetsAA(page, 'compare during a rename');
    await page.getByRole('button', { name: 'Go on, or take it back' }).click();
  });

  await test.step('ends the rename, and gives the design the new names', async () => {
    await page.getByRole('button', { name: 'Apply phase' }).click();
    await hold(page, page.getByRole('button', { name: 'Apply anyway' }));
    await expect(heading('The rename has ended')).toBeVisible();
    await compare();
    await expect(heading('The cluster matches the plan')).toBeVisible();
    await meetsAA(page, 'compare after a rename');
    await page.getByRole('button', { name: 'Change 3 names in the design' }).click();
    await expect(page.getByText('This design has old names')).toBeHidden();
    await expect(heading('The cluster matches the plan')).toBeVisible();
  });

  await test.step('takes the last phase back', async () => {
    await app.open('Designer');
    await page.getByRole('link', { name: 'Applied' }).click();
    await meetsAA(page, 'history');
    await page.getByRole('button', { name: 'Take back' }).first().click();
    const dialog = page.getByRole('dialog', { name: 'Take back this apply' });
    await meetsAA(page, 'take back');
    await dialog.getByRole('button', { name: 'Take back' }).click();
    await expect(dialog.getByRole('heading', { name: 'Taken back' })).toBeVisible();
    await dialog.getByRole('button', { name: 'Close' }).click();
    await expect(page.getByRole('row', { name: /End the old name window Taken back/ })).toBeVisible();
    expect(await jetstream(till).publish('orders.again')).toMatchObject({ stream: 'ORDERS' });
  });

  clearInterval(selling);
  for (const client of [till, billing, staging]) await client.close();
});
