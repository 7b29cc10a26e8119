import { AckPolicy, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';

test('dead letters and the editor of a consumer follow what another client changes', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  await using client = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const { streams, consumers } = await jetstreamManager(client);
  await streams.add({ name: 'JOBS', subjects: ['jobs.*'] });
  await consumers.add('JOBS', { durable_name: 'worker', ack_policy: AckPolicy.Explicit });

  await test.step('a dead letter whose message is deleted', async () => {
    await app.command('show dead letters');
    await page.getByRole('button', { name: 'Create stream' }).click();
    await expect(page.getByText('No dead letters')).toBeVisible();
    const worker = await jetstream(client).consumers.get('JOBS', 'worker');
    for (const job of ['first', 'second']) {
      await jetstream(client).publish(`jobs.${job}`);
      (await worker.next())?.term();
    }
    const letters = page.getByRole('grid', { name: 'Dead letters' });
    await expect(letters).toContainText('jobs.second');

    await streams.deleteMessage('JOBS', 1);

    await expect(letters).not.toContainText('jobs.first');
    await expect(letters).toContainText('jobs.second');
  });

  await test.step('a review of a consumer that gets a limit', async () => {
    await app.command('edit worker');
    await page.getByRole('textbox', { name: 'Filter subject', exact: true }).fill('jobs.*');
    const steps = page.getByRole('navigation', { name: /^Steps of/ });
    await steps.getByRole('button', { name: /Review/ }).click();
    await expect(page.getByRole('main')).toContainText('for ever');

    await consumers.update('JOBS', 'worker', { max_deliver: 7 });

    await expect(page.getByRole('main')).not.toContainText('for ever');
  });

  await test.step('a user who leaves while the change is applied stays on the new screen', async () => {
    const apply = page.getByRole('button', { name: 'Apply changes' });
    await apply.click({ trial: true });
    await apply.evaluate((button: HTMLElement) => {
      button.click();
      document.querySelector<HTMLElement>('nav a[href="/monitor"]')?.click();
    });
    await expect(page.getByText('worker changed').first()).toBeVisible();
    expect(page.url()).toMatch(/monitor$/);
    expect((await consumers.info('JOBS', 'worker')).config).toMatchObject({ max_deliver: 7, filter_subject: 'jobs.*' });
  });
});
