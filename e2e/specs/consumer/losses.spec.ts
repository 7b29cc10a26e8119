import { AckPolicy, jetstream, jetstreamManager, RetentionPolicy } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';

test('a consumer is not changed before the window has said what that deletes', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  await using client = await connect({ servers: `127.0.0.1:${lab.firstPort}`, maxReconnectAttempts: -1 });
  const { streams, consumers } = await jetstreamManager(client);
  await streams.add({ name: 'JOBS', subjects: ['jobs.*'], retention: RetentionPolicy.Workqueue, num_replicas: 3 });
  await consumers.add('JOBS', { durable_name: 'worker', filter_subject: 'jobs.a', ack_policy: AckPolicy.Explicit });
  for (const job of ['b', 'a', 'a']) await jetstream(client).publish(`jobs.${job}`);
  const worker = await jetstream(client).consumers.get('JOBS', 'worker');
  await (await worker.next())?.ackAck();

  await test.step('a reset', async () => {
    await app.command('reset worker');
    const dialog = page.getByRole('dialog', { name: 'Reset worker' });
    await dialog.getByText('Sequence', { exact: true }).click();
    await dialog.getByRole('textbox', { name: 'Sequence' }).fill('5');
    await expect(dialog).toContainText('would skip messages that have not come yet');
    await dialog.getByRole('textbox', { name: 'Sequence' }).selectText();
    // Types and presses in one task, so that no check can come between.
    await dialog.getByRole('button', { name: 'Reset worker' }).evaluate(async (button: HTMLElement) => {
      document.execCommand('insertText', false, '4');
      await Promise.resolve();
      button.click();
    });
    await expect(dialog).toContainText('JOBS would delete 1 message on jobs.a');
    expect((await streams.info('JOBS')).state.messages).toBe(2);
    await page.keyboard.press('Escape');
  });

  await test.step('a new filter that is applied at once keeps the messages', async () => {
    await app.command('edit worker');
    await page.getByRole('textbox', { name: 'Filter subject', exact: true }).fill('jobs.*');
    const steps = page.getByRole('navigation', { name: /^Steps of/ });
    await steps.getByRole('button', { name: /Review/ }).click();
    await page.getByRole('button', { name: 'Apply changes' }).click();
    await expect(page).toHaveURL(/config$/);
    expect((await worker.next())?.subject).toBe('jobs.b');
  });

  await test.step('a deletion while the stream cannot answer', async () => {
    const { cluster } = await streams.add({ name: 'MAIL', subjects: ['mail'], retention: RetentionPolicy.Interest });
    await consumers.add('MAIL', { durable_name: 'sender', ack_policy: AckPolicy.Explicit });
    await jetstream(client).publish('mail');
    await page.goto(new URL('/streams/MAIL/consumers/sender', page.url()).href);
    await expect(page.getByRole('heading', { name: 'sender' })).toBeVisible();
    await lab.jetlab('kill', cluster?.leader ?? '');
    await app.command('delete sender', { hold: true });
    await expect(page.getByRole('alertdialog')).toContainText('cannot check whether MAIL would delete messages');
  });
});
