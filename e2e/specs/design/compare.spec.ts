import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';

test('Compare follows what another client changes', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  await using client = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const { streams } = await jetstreamManager(client);
  await page.getByRole('button', { name: 'Draw a system' }).click();
  await page.getByRole('button', { name: /^Sample: shop/ }).click();
  await page.getByRole('button', { name: 'Compare with cluster' }).click();
  const steps = page.getByRole('region', { name: 'Steps', exact: true });
  await expect(steps).toContainText('Create stream ORDERS');

  await streams.add({ name: 'ORDERS', subjects: ['legacy.orders'] });
  await expect(steps).toContainText('no stream stores legacy.orders');
  await steps.getByRole('button', { name: /^Apply \d+ changes/ }).click();
  await expect(steps).toContainText('The cluster matches the plan');

  await streams.update('ORDERS', { subjects: ['theirs'] });
  await expect(steps).toContainText('Update ORDERS: subjects');
});
