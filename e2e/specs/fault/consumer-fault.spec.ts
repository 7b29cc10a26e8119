import { AckPolicy, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, nanos } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

test('a user makes a client of a consumer nak, ends the fault, and crashes another client', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  const client = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const manager = await jetstreamManager(client);
  await manager.streams.add({ name: 'JOBS', subjects: ['jobs.>'], num_replicas: 3 });
  const config = { durable_name: 'billing', ack_policy: AckPolicy.Explicit, ack_wait: nanos(2_000) };
  await manager.consumers.add('JOBS', config);
  for (let i = 0; i < 20; i += 1) await jetstream(client).publish('jobs.new', `job ${i}`);

  await page.keyboard.press('ControlOrMeta+k');
  await page.keyboard.type('billing');
  await app.palette.getByRole('option', { name: /^billing.*Consumer of JOBS/ }).click();
  await page.getByRole('navigation', { name: 'Views of billing' }).getByRole('link', { name: 'Faults' }).click();
  const wrongs = page.getByRole('list', { name: 'Faults of a client of billing' });
  await wrongs.getByRole('button', { name: 'Never ack' }).focus();
  await page.keyboard.press('n');
  const set = page.getByRole('list', { name: 'Faults on billing', exact: true }).getByRole('listitem');
  await expect(set).toContainText('JOBS/billing: naks');
  await expect(set).toContainText(/Proved after/);
  await expect(set).toContainText(/num_redelivered 0 before, \d+ now/);
  await expect(app.faults.bar).toContainText('1 fault set');
  await meetsAA(app.page, 'consumer-faults');
  await page.keyboard.press('ControlOrMeta+Shift+Backspace');
  await expect(app.faults.bar).toBeHidden();
  const ended = page.getByRole('list', { name: 'Faults on billing that ended' }).getByRole('listitem').first();
  await expect(ended).toContainText(/Its client has ended, and \/connz of every node no longer lists it/);

  await app.command('crash client billing');
  await expect(ended).toContainText('JOBS/billing: a client crashed');
  // Accepts any number of messages, because some may still be pending for the earlier fault's client until `ack_wait`
  // ends.
  await expect(ended).toContainText(/Process \d+ ended with \d+ messages? in flight, from sequence \d+/);
  await client.close();
});
