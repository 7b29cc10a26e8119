import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, headers } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

test('a developer finds a mistake in the calls that were made before they looked', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  const servers = `nats://127.0.0.1:${lab.firstPort}`;
  const [api, auditor] = [await connect({ servers, name: 'api' }), await connect({ servers })];
  try {
    auditor.subscribe('audit.order');
    await auditor.flush();
    await (await jetstreamManager(api)).streams.add({ name: 'ORDERS', subjects: ['orders.>'] });
    const secret = headers();
    secret.set('Authorization', 'Bearer hush');
    await jetstream(api).publish('orders.new', '{"order":"<b>4711</b>"}', { headers: secret });
    api.publish('audit.orders', 'x');
    const rows = page.getByRole('grid', { name: 'Calls' }).getByRole('rowgroup').getByRole('row');
    const inspector = page.getByRole('complementary', { name: 'Call' });

    await page.getByRole('region', { name: 'Your programs' }).getByRole('link', { name: 'api' }).click();
    const mistakes = page.getByRole('list', { name: 'Mistakes' });
    await expect(mistakes).toContainText(/api published 1 message on audit\.orders .* listens on audit\.order\./);
    await mistakes.getByRole('button', { name: 'Show calls' }).click();
    await expect(rows).toHaveText([/audit\.orders.*no program received it/]);
    await expect(inspector).toContainText('nobody would get it now');
    await meetsAA(page, 'calls');

    await page.getByRole('searchbox', { name: 'Filter by program, subject, id or text' }).fill('4711');
    await expect(rows).toHaveText([/orders\.new.*stored ORDERS #1/]);
    await page.getByRole('grid', { name: 'Calls' }).press('End');
    await expect(inspector).toContainText('"<b>4711</b>"');
    await inspector.getByRole('tab', { name: 'Frames' }).click();
    await expect(inspector).toContainText('Authorization: ***********');

    await page.getByRole('button', { name: 'Make a role of it' }).click();
    await expect(page.getByRole('region', { name: 'Permissions' })).toContainText('$JS.API.STREAM.CREATE.ORDERS');
    await page.getByRole('button', { name: 'Write into the design' }).click();
    await expect(page.getByRole('main')).toContainText(/name: api.*orders\.new/s);

    await app.open('Live');
    await page.getByRole('searchbox', { name: 'Filter by program, subject, id or text' }).clear();
    await page
      .getByRole('navigation', { name: 'Programs' })
      .getByRole('link', { name: /unnamed/ })
      .click();
    await page.getByRole('button', { name: 'Name it' }).click();
    await page.getByRole('textbox', { name: 'Name' }).fill('auditor');
    await page.keyboard.press('Enter');
    await expect(rows).toHaveText([/auditor.*connect/, /auditor.*subscribe.*audit\.order/]);
  } finally {
    await Promise.all([api.close(), auditor.close()]);
  }
});
