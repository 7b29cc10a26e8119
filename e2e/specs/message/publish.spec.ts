import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import { replaceText } from '../../pages/replace-text.ts';

test('a user types a JSON payload, sends it with Ctrl Enter, and finds the draft again @everyday', async ({ app }) => {
  await app.ready();
  const { page } = app;
  await app.open('Connect');
  const address = /nats:\/\/127\.0\.0\.1:\d+/.exec(
    await page
      .getByText(/nats:\/\/127\.0\.0\.1:\d+/)
      .first()
      .innerText(),
  );
  const client = await connect({ servers: address?.[0] ?? '' });
  const manager = await jetstreamManager(client);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  const stored = async (seq: number) => (await manager.streams.getMessage('ORDERS', { seq }))?.string();
  const drawer = page.getByRole('complementary', { name: 'Publish' });
  const subject = drawer.getByRole('combobox', { name: 'Subject' });
  const payload = drawer.getByRole('textbox', { name: 'Payload', exact: true });

  await page.keyboard.press('ControlOrMeta+Shift+e');
  await expect(subject).toBeFocused();
  await page.keyboard.type('orders.eu.created');
  await payload.click();
  await page.keyboard.type('{"id":7,"lines":[1,2]}');
  await expect(payload).toBeFocused();
  await expect(payload).toHaveText('{"id":7,"lines":[1,2]}');
  await page.keyboard.press('ControlOrMeta+Enter');
  const ack = drawer.getByRole('status').filter({ hasText: /Stored by n\d as seq/ });
  await expect(ack).toContainText('seq 1');
  expect(await stored(1)).toBe('{"id":7,"lines":[1,2]}');

  // Editing the payload hides the ack of the previous message, and closing the drawer keeps the draft.
  await payload.press('End');
  await page.keyboard.type(' ');
  await expect(ack).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(drawer).toBeHidden();
  await app.open('Streams');
  await page.getByRole('row', { name: /^ORDERS/ }).dblclick();
  await page.getByRole('button', { name: 'Publish to orders.' }).click();
  await expect(subject).toHaveValue('orders.eu.created');
  await expect(payload).toHaveText('{"id":7,"lines":[1,2]} ');

  // The subjects of stored messages are suggested.
  await subject.fill('orders.');
  await expect(drawer.locator('datalist option[value="orders.eu.created"]')).toBeAttached();

  await subject.fill('orders.eu.paid');
  await replaceText(payload, '{"n":{{n}}}');
  await expect(drawer.getByText('Valid JSON')).toBeVisible();
  await drawer.getByLabel('Number of messages; leave empty to publish until you stop').fill('3');
  await payload.press('ControlOrMeta+Enter');
  await expect(drawer.getByText(/3 of 3: 3 acked/)).toBeVisible();
  expect([await stored(2), await stored(3), await stored(4)]).toEqual(['{"n":1}', '{"n":2}', '{"n":3}']);
  await payload.press('End');
  await page.keyboard.type(' ');
  await expect(drawer.getByText(/3 of 3/)).toBeHidden();
  await client.close();
});
