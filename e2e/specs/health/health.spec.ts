import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

test('a user sees that a stream is full, finds out why, raises its limit, and snoozes another', async ({
  app,
  lab,
}) => {
  const { page } = app;
  await app.ready();
  await app.open('Monitor');
  await expect(page.getByRole('heading', { name: 'No findings' })).toBeVisible();
  await meetsAA(page, 'all is well');
  const client = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const manager = await jetstreamManager(client);
  for (const name of ['SMALL', 'TINY']) {
    await manager.streams.add({ name, subjects: [name], max_msgs: 10, discard: 'new' });
    for (let at = 0; at < 10; at += 1) await jetstream(client).publish(name, '{}');
  }
  await client.close();
  const finding = (name: string) => page.getByRole('listitem').filter({ hasText: `${name} uses 100% of max_msgs.` });

  await test.step('the finding is in the list, on the stream and on the monitor', async () => {
    await expect(finding('SMALL')).toBeVisible();
    await expect(finding('TINY')).toBeVisible();
    await meetsAA(page, 'findings');
    await app.open('Streams');
    const monitor = page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: /^Monitor/ });
    await expect(monitor).toHaveAccessibleName(/2 critical findings/);
    await app.streams.row('SMALL').getByRole('button', { name: 'SMALL uses 100% of max_msgs.' }).press('Enter');
    const diagnosis = page.getByRole('dialog', { name: 'Diagnosis of SMALL' });
    await expect(diagnosis).toContainText(/refuses each message/);
    await diagnosis.getByRole('button', { name: 'Close' }).last().click();
  });

  await test.step('a snoozed finding is out of the way until it is shown again', async () => {
    await app.open('Monitor');
    await page.getByRole('button', { name: 'Snooze the finding about TINY' }).click();
    await page.getByRole('menuitem', { name: 'For an hour' }).click();
    await expect(finding('TINY')).toBeHidden();
    await page.getByText('Snoozed').click();
    await page.getByRole('button', { name: 'Show the finding about TINY again' }).click();
    await expect(finding('TINY')).toBeVisible();
    await page.getByRole('button', { name: 'Snooze the finding about TINY' }).click();
    await page.getByRole('menuitem', { name: 'Always for TINY' }).click();
    await expect(finding('TINY')).toBeHidden();
  });

  await test.step('the finding ends when the limit is raised', async () => {
    // The finding is already expanded if it was the first in the list.
    const details = finding('SMALL').getByRole('button', { name: /^Details/ });
    if ((await details.getAttribute('aria-expanded')) === 'false') await details.click();
    await finding('SMALL').getByRole('button', { name: 'Edit SMALL' }).click();
    const steps = page.getByRole('navigation', { name: 'Steps of Edit SMALL' });
    await steps.getByRole('button', { name: /Retention/ }).click();
    await page.getByRole('textbox', { name: 'Max messages', exact: true }).fill('100');
    await steps.getByRole('button', { name: /Review/ }).click();
    await page.getByRole('button', { name: 'Apply changes' }).click();
    await app.open('Monitor');
    await expect(page.getByRole('heading', { name: 'No findings' })).toBeVisible();
  });
});
