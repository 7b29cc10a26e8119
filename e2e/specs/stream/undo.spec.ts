import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import { hold } from '../../pages/hold.ts';

test('the toast of a lower limit and of a purge undoes it, and names the copy that this breaks', async ({
  app,
  lab,
}, info) => {
  const { page } = app;
  await app.ready();
  await using client = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const { streams } = await jetstreamManager(client);
  await streams.add({ name: 'ORDERS', subjects: ['orders'] });
  await streams.add({ name: 'ARCHIVE', sources: [{ name: 'ORDERS' }] });
  for (let n = 0; n < 3; n += 1) await jetstream(client).publish('orders', '{}');
  const stored = (name: string) => expect.poll(() => streams.info(name).then(({ state }) => state.messages, String));
  await stored('ARCHIVE').toBe(3);
  await app.open('Streams');
  await expect(app.streams.row('ORDERS')).toBeVisible();

  const confirmAndUndo = async (button: RegExp, left: number) => {
    const question = page.getByRole('alertdialog');
    await question.getByRole('textbox').last().fill('ORDERS');
    await question.getByRole('button', { name: button }).click();
    await stored('ORDERS').toBe(left);
    await page.getByRole('button', { name: 'Undo', exact: true }).click();
    const dialog = page.getByRole('dialog', { name: 'Restore ORDERS' });
    await dialog.getByText('Replace the current stream').click();
    await expect(dialog).toContainText('ARCHIVE has ORDERS as a source');
    await page.screenshot({ path: info.outputPath('undo.png') });
    await hold(page, dialog.getByRole('button', { name: /^Replace ORDERS/ }));
    await expect(dialog).toBeHidden();
    await stored('ORDERS').toBe(3);
  };

  await app.command('edit ORDERS');
  const steps = page.getByRole('navigation', { name: 'Steps of Edit ORDERS' });
  await steps.getByRole('button', { name: /Retention/ }).click();
  await page.getByRole('textbox', { name: 'Max messages', exact: true }).fill('1');
  await steps.getByRole('button', { name: /Review/ }).click();
  await page.getByRole('button', { name: 'Apply changes' }).click();
  await confirmAndUndo(/^(?:Change|Apply)/, 1);

  await app.command('purge ORDERS', { hold: true });
  await confirmAndUndo(/^Purge/, 0);
});
