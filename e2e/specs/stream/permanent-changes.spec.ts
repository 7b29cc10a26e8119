import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';

const PLAN = 'version: 1\nname: shop\nstreams:\n  - { name: ORDERS, subjects: [orders], deny_purge: true }\n';

test('the window asks before a change that cannot be undone', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  const client = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const { streams } = await jetstreamManager(client);
  const bucket = { discard: 'new', allow_rollup_hdrs: true, allow_direct: true } as const;
  await streams.add({ name: 'ORDERS', subjects: ['orders'] });
  await streams.add({ ...bucket, name: 'KV_app', subjects: ['$KV.app.>'], max_msgs_per_subject: 5 });
  await streams.add({ ...bucket, name: 'OBJ_files', subjects: ['$O.files.C.>', '$O.files.M.>'] });
  for (const subject of ['orders', '$KV.app.key', '$O.files.C.chunk'])
    for (let n = 0; n < 3; n += 1) await jetstream(client).publish(subject, '{}');
  const visit = (path: string) =>
    page.evaluate((to) => {
      history.pushState(null, '', to);
      dispatchEvent(new PopStateEvent('popstate'));
    }, path);
  const question = page.getByRole('alertdialog');

  /** Presses the button twice: cancels its confirmation dialog the first time, and confirms it the second time. */
  const answer = async (button: string | RegExp, effect: string, word: string, stream: string) => {
    const stored = async () => (await streams.info(stream)).config;
    const before = await stored();
    await page.getByRole('button', { name: button }).click();
    await expect(question).toContainText(effect);
    await question.getByRole('button', { name: 'Cancel' }).click();
    await expect(question).toBeHidden();
    await page.getByRole('button', { name: button }).click();
    await question.getByRole('textbox').fill(word);
    expect(await stored()).toEqual(before);
    await question.getByRole('button', { name: /^(?:Change|Apply)/ }).click();
    await expect.poll(stored).not.toEqual(before);
  };

  await test.step('a lower limit of a stream', async () => {
    await app.open('Streams');
    await expect(app.streams.row('ORDERS')).toBeVisible();
    await app.command('edit ORDERS');
    const steps = page.getByRole('navigation', { name: 'Steps of Edit ORDERS' });
    await steps.getByRole('button', { name: /Retention/ }).click();
    await page.getByRole('textbox', { name: 'Max messages', exact: true }).fill('1');
    await steps.getByRole('button', { name: /Review/ }).click();
    await answer('Apply changes', 'deletes its oldest 2 messages', 'ORDERS', 'ORDERS');
    await expect(steps).toBeHidden();
  });

  await test.step('a shorter history of a bucket', async () => {
    await visit('/edit-bucket/app');
    await page.getByRole('textbox', { name: /^History/ }).fill('2');
    await answer('Apply changes', 'only the newest 2 revisions', 'app', 'KV_app');
    await expect(page.getByRole('form', { name: 'Edit app' })).toBeHidden();
  });

  await test.step('a maximum age of an object store', async () => {
    await visit('/objects/files');
    await page.getByRole('button', { name: 'More for files' }).click();
    await page.getByRole('menuitem', { name: 'Change settings' }).click();
    await page.getByRole('textbox', { name: 'Delete objects after' }).fill('100ms');
    await answer('Save files', 'deletes older objects', 'files', 'OBJ_files');
    await expect(page.getByRole('dialog', { name: 'Settings of files' })).toBeHidden();
  });

  await test.step('a design that locks a stream', async () => {
    await app.open('Designer');
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'Open file' }).click();
    await (await chooser).setFiles({ name: 'shop.yaml', mimeType: 'application/yaml', buffer: Buffer.from(PLAN) });
    await page.getByRole('button', { name: 'Compare with cluster' }).click();
    await answer('Apply 1 change', 'Nobody can purge the stream', 'ORDERS', 'ORDERS');
  });
  await client.close();
});
