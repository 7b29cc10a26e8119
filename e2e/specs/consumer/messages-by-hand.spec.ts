import { AckPolicy, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, nanos, type NatsConnection } from '@nats-io/transport-node';
import type { Locator } from '@playwright/test';
import { expect, test } from '../../fixtures.ts';
import type { App } from '../../pages/app.ts';
import { chooseFiles } from '../../pages/choose-files.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

/** Connects a client, like an application, to the address that Jetlab shows. */
async function applicationOf(app: App): Promise<NatsConnection> {
  await app.open('Connect');
  const address = await app.page
    .getByText(/nats:\/\/127\.0\.0\.1:\d+/)
    .first()
    .innerText();
  return connect({ servers: /nats:\/\/127\.0\.0\.1:\d+/.exec(address)?.[0] ?? '' });
}

/** Pastes text into an element. Typing a long text would take minutes in a browser. */
async function paste(into: Locator, text: string): Promise<void> {
  await into.evaluate((element, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

test('a user publishes, tails, pulls and terminates messages, and resends a dead letter', async ({ app }) => {
  // Needs more time, because it runs three servers, a browser and ten accessibility checks.
  test.slow();
  await app.ready();
  const client = await applicationOf(app);
  const manager = await jetstreamManager(client);
  await manager.streams.add({ name: 'JOBS', subjects: ['jobs.>'], num_replicas: 3 });
  await manager.consumers.add('JOBS', {
    durable_name: 'worker',
    ack_policy: AckPolicy.Explicit,
    // `ack_wait` is longer than this test takes on any machine, so that no message is redelivered because of it.
    ack_wait: nanos(300_000),
  });
  const { page } = app;

  // Creates the stream that stores dead letters.
  await app.command('show dead letters');
  await page.getByRole('button', { name: 'Create stream' }).click();
  await expect(page.getByText('No dead letters')).toBeVisible();

  // A live tail that receives the published messages.
  await app.open('Live');
  await page.getByRole('link', { name: 'Messages' }).click();
  await page.getByPlaceholder('orders.>').fill('jobs.>');
  await page.keyboard.press('Enter');
  const messages = page.getByRole('grid', { name: 'Messages' });
  await expect(messages).toBeVisible();

  // Publish, with the keyboard alone.
  await page.keyboard.press('ControlOrMeta+Shift+e');
  const drawer = page.getByRole('complementary', { name: 'Publish' });
  await expect(drawer.getByPlaceholder('orders.eu.created')).toBeFocused();
  await page.keyboard.type('jobs.one');
  await expect(drawer.getByText('JOBS stores it')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(drawer.getByRole('status').filter({ hasText: /Stored by n\d as seq 1/ })).toBeVisible();
  await drawer.getByLabel('Number of messages; leave empty to publish until you stop').fill('20');
  await drawer.getByRole('button', { name: 'Publish 20 times' }).click();
  await expect(drawer.getByText(/20 of 20: 20 acked/)).toBeVisible();
  await expect(page.locator('dl[aria-label="Tail figures"]')).toContainText('Received21');
  await messages.focus();
  await page.keyboard.press('ArrowUp');
  await expect(page.getByRole('complementary', { name: 'Live inspector' })).toContainText('jobs.one');
  await meetsAA(app.page, 'live and publish');
  await drawer.getByRole('button', { name: 'Close' }).click();

  // Pulls two messages. One gets a double ack, the other is terminated.
  await app.command('receive messages of worker');
  await page.getByLabel('Number of messages, 1 to 100').fill('2');
  await page.getByRole('button', { name: 'Pull', exact: true }).click();
  const deliveries = page.getByRole('listbox', { name: 'Deliveries, newest first' });
  await expect(deliveries.getByRole('option')).toHaveCount(2);
  await deliveries.getByRole('option').last().click();
  await page.getByRole('button', { name: 'Double ack' }).click();
  await expect(deliveries.getByRole('option').last()).toContainText('acked, confirmed');
  const figures = page.locator('dl[aria-label="Consumer figures"]');
  await expect(figures).toContainText('Ack floor1');
  await deliveries.getByRole('option').first().click();
  await page.getByLabel('Reason of the termination').fill('poison');
  await page.getByRole('button', { name: 'Term', exact: true }).click();
  await expect(deliveries.getByRole('option').first()).toContainText('terminated');
  await expect(figures).toContainText('In flight0');
  await meetsAA(app.page, 'by hand');

  // Opens the dead letter, changes it and publishes it again.
  await manager.consumers.add('JOBS', { durable_name: 'audit', ack_policy: AckPolicy.Explicit });
  await app.command('show dead letters');
  const letters = page.getByRole('grid', { name: 'Dead letters' });
  await expect(letters.getByRole('row').nth(1)).toContainText('terminated: poison');
  await letters.focus();
  await page.keyboard.press('ArrowDown');
  const letter = page.getByRole('complementary', { name: 'Dead letter' });
  await meetsAA(app.page, 'dead letters');
  await letter.getByRole('button', { name: 'Edit message' }).click();
  await letter.getByPlaceholder('orders.eu.created').fill('jobs.fixed');
  await letter.getByRole('button', { name: 'Publish the changed message' }).click();
  const question = page.getByRole('dialog', { name: /^Publish message \d+ of JOBS again$/ });
  await expect(question).toContainText('Other consumers get it again, and may do their work twice: JOBS/audit.');
  await question.getByRole('button', { name: 'Publish anyway' }).click();
  await expect(page.getByText(/Published again. Stored by n\d as seq 22/).first()).toBeVisible();
  await expect(page.getByText('No dead letters')).toBeVisible();
  expect((await manager.streams.getMessage('JOBS', { last_by_subj: 'jobs.fixed' }))?.seq).toBe(22);

  // Publishes a payload just below the servers' `max_payload`, then extends it beyond that limit.
  await page.keyboard.press('ControlOrMeta+Shift+e');
  await drawer.getByPlaceholder('orders.eu.created').fill('jobs.large');
  await drawer.getByLabel('Number of messages; leave empty to publish until you stop').fill('1');
  const payload = drawer.getByRole('textbox', { name: 'Payload', exact: true });
  await paste(payload, 'a line of text\n'.repeat(69_900));
  await drawer.getByRole('button', { name: 'Publish and wait for ack' }).click();
  await expect(drawer.getByRole('status').filter({ hasText: /Stored by n\d as seq 23/ })).toBeVisible();
  expect((await manager.streams.getMessage('JOBS', { seq: 23 }))?.data).toHaveLength(1_048_500);
  await paste(payload, 'and one more of these\n'.repeat(10));
  await expect(drawer.getByText(/has 1,048,720 bytes. The server accepts at most 1,048,576/)).toBeVisible();
  await client.close();
});

test('exports the messages of a stream to a file and imports them again', async ({ app }) => {
  await app.ready();
  const client = await applicationOf(app);
  const manager = await jetstreamManager(client);
  await manager.streams.add({ name: 'JOBS', subjects: ['jobs.>'], num_replicas: 3 });
  for (const job of ['one', 'two', 'three']) await jetstream(client).publish(`jobs.${job}`, job, { timeout: 20_000 });
  const { page } = app;
  // Removes the file picker to force a download. Playwright cannot read a file that the system's dialog saves.
  await page.evaluate(() => Object.assign(window, { showSaveFilePicker: undefined }));

  await app.command('export messages of JOBS');
  const exporting = page.getByRole('dialog', { name: 'Export messages of JOBS' });
  await exporting.getByRole('button', { name: 'Export', exact: true }).click();
  const download = page.waitForEvent('download');
  await exporting.getByRole('button', { name: 'Save file' }).click();
  const file = await (await download).path();
  await expect(exporting).toBeHidden();

  await app.command('import messages into JOBS');
  const importing = page.getByRole('dialog', { name: 'Import messages into JOBS' });
  await chooseFiles(importing.getByRole('button', { name: 'Choose a file' }), file);
  const begin = importing.getByRole('button', { name: 'Import 3 messages' });
  await expect(begin).toBeEnabled();
  await meetsAA(app.page, 'import');
  await begin.click();
  await expect(importing.getByText('3 acked')).toBeVisible();
  expect((await manager.streams.info('JOBS')).state.messages).toBe(6);
  await page.keyboard.press('Escape');
  await expect(importing).toBeHidden();

  await test.step('the restore of a backup asks for another name while the stream exists', async () => {
    await app.command('back up JOBS');
    const backup = page.getByRole('dialog', { name: 'Back up JOBS' });
    await backup.getByRole('textbox', { name: 'Folder' }).press('Enter');
    await expect(backup).toBeHidden();
    await app.command('restore a backup');
    await page.getByRole('button', { name: 'Restore', exact: true }).press('Enter');
    await expect(page.getByText('There is a stream JOBS. Enter another name.')).toBeVisible();
    await expect(page.getByRole('textbox', { name: 'New name (optional)' })).toBeFocused();
    await page.keyboard.type('EARLIER');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('listitem').filter({ hasText: 'Restore of EARLIER' })).toContainText('6 messages');
  });
  await client.close();
});
