import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { until } from '#broker/testing/index.ts';
import { expect, test } from '../../fixtures.ts';
import { hold } from '../../pages/hold.ts';
import { meetsAA } from '../../pages/meets-aa.ts';
import { MessagesPage } from '../../pages/messages-page.ts';

const COUNT = 30_000;

/** Creates a stream of 30,000 messages, deletes three near the end, and adds a consumer that has acked up to 29,985. */
async function fill(port: number): Promise<void> {
  await using closing = new AsyncDisposableStack();
  const connection = await connect({ servers: `127.0.0.1:${port}` });
  closing.defer(() => connection.close());
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'EVENTS', subjects: ['events.>'], allow_direct: true, num_replicas: 1 });
  const js = jetstream(connection);
  // Publishes without acks, because waiting for them would take most of the time. The count at the end proves that all
  // messages are stored.
  for (let n = 1; n <= COUNT; n += 1) {
    const body = JSON.stringify({ n, text: n === 4_242 ? 'needle' : 'hay' });
    connection.publish(`events.${n % 2 === 0 ? 'even' : 'odd'}.${n % 7}`, body);
    if (n % 1_000 === 0) await connection.flush();
  }
  await until('all is stored', async () => (await manager.streams.info('EVENTS')).state.messages === COUNT);
  for (const seq of [29_990, 29_991, 29_992]) await manager.streams.deleteMessage('EVENTS', seq);
  await manager.consumers.add('EVENTS', {
    durable_name: 'billing',
    ack_policy: 'explicit',
    opt_start_seq: 29_985,
    deliver_policy: 'by_start_sequence',
  } as never);
  const message = await (await js.consumers.get('EVENTS', 'billing')).next();
  await message?.ackAck();
}

test('a user browses, filters and searches a large stream', async ({ app, lab }) => {
  // Needs more time, because three servers, a browser and a large stream share one machine.
  test.slow();
  await app.ready();
  await fill(lab.firstPort);
  const messages = new MessagesPage(app.page);
  await app.open('Streams');
  await app.page.goto(`${new URL(lab.url).origin}/streams/EVENTS/messages`);
  await expect(messages.line('30,000')).toBeVisible();

  await test.step('the list shows deleted sequences and the positions of consumers', async () => {
    await expect(messages.list.getByRole('row', { name: '3 sequences deleted, 29,990 to 29,992' })).toBeVisible();
    await expect(messages.list.getByRole('row', { name: /billing delivered and acked up to here/ })).toBeVisible();
  });

  await test.step('arrows select, Enter goes to the message', async () => {
    await messages.list.focus();
    await app.page.keyboard.press('ArrowDown');
    await app.page.keyboard.press('ArrowDown');
    await expect(messages.panel.getByRole('heading', { name: '29,999' })).toBeVisible();
    await expect(messages.panel.getByRole('region', { name: 'Payload of message 29,999, JSON' })).toContainText(
      '"n": 29999',
    );
    await app.page.keyboard.press('Enter');
    await expect(messages.panel).toBeFocused();
  });

  await test.step('the message says what ends it', async () => {
    const ends = messages.panel.getByRole('group').filter({ hasText: 'What keeps it, and what ends it' });
    await ends.getByText('What keeps it, and what ends it').click();
    await expect(ends.getByRole('listitem').filter({ hasText: 'Somebody deletes it.' })).toBeVisible();
    await ends.getByText('What keeps it, and what ends it').click();
  });

  await test.step('G goes to a sequence, Home and End to the ends', async () => {
    await messages.list.focus();
    await app.page.keyboard.press('g');
    await app.page.keyboard.type('15000');
    await app.page.keyboard.press('Enter');
    await expect(messages.line('15,000')).toHaveAttribute('aria-selected', 'true');
    expect(app.page.url()).toContain('/streams/EVENTS/messages/15000');
    await messages.list.focus();
    await app.page.keyboard.press('End');
    await expect(messages.line('1')).toBeVisible();
    await app.page.keyboard.press('Home');
    await expect(messages.line('30,000')).toBeVisible();
  });

  await test.step('the palette goes to a sequence', async () => {
    await app.page.keyboard.press('Control+k');
    await app.page.keyboard.type('#12345');
    await app.page.keyboard.press('Enter');
    await expect(messages.line('12,345')).toHaveAttribute('aria-selected', 'true');
  });

  await test.step('a filter shows and counts the matching messages', async () => {
    await messages.list.focus();
    await app.page.keyboard.press('/');
    await app.page.keyboard.type('events.odd.*');
    await app.page.keyboard.press('Enter');
    await expect(app.page.getByText(/matches 14,99\d messages of 29,997/)).toBeVisible();
    await expect(messages.line('12,345')).toBeVisible();
    await expect(messages.line('12,346')).toHaveCount(0);
    await app.page.getByRole('button', { name: 'Clear filter' }).click();
  });

  await test.step('the search finds text in the whole stream', async () => {
    await app.page.getByRole('button', { name: 'Search content' }).click();
    await app.page.keyboard.type('needle');
    await app.page.keyboard.press('Enter');
    await expect(app.page.getByText(/29,997 of 29,997 searched, 1 message found/)).toBeVisible();
    await app.page
      .getByRole('grid', { name: 'Messages found' })
      .getByRole('row', { name: /^4,242/ })
      .click();
    await expect(messages.panel.getByRole('heading', { name: '4,242' })).toBeVisible();
    await app.page.getByRole('button', { name: 'Show in stream' }).click();
    await expect(messages.line('4,242')).toHaveAttribute('aria-selected', 'true');
  });

  await test.step('the palette finds a text in all streams', async () => {
    await messages.line('4,243').click();
    await app.page.keyboard.press('Control+k');
    await app.palette.getByRole('combobox').fill('NEEDLE');
    await app.palette.getByRole('option', { name: /^Find “NEEDLE”/ }).click();
    const results = app.page.getByRole('dialog', { name: '“NEEDLE” in all streams and buckets' });
    await expect(results.getByRole('status')).toHaveText('29,997 of 29,997 searched, 1 message found.');
    await results.getByRole('row', { name: /4,242/ }).dblclick();
    await expect(results).toBeHidden();
    await expect(messages.line('4,242')).toHaveAttribute('aria-selected', 'true');
  });

  await test.step('the other matches are at hand after one was shown', async () => {
    await app.page.keyboard.press('Control+k');
    await app.palette.getByRole('combobox').fill(':2424');
    await app.palette.getByRole('option', { name: /^Find “:2424”/ }).click();
    const results = app.page.getByRole('dialog', { name: '“:2424” in all streams and buckets' });
    await expect(results.getByRole('status')).toHaveText(/ 11 messages found\.$/);
    await results.getByRole('row', { name: /2,424/ }).dblclick();
    await app.page.getByRole('button', { name: 'Show all', exact: true }).click();
    await results.getByRole('row', { name: /24,241/ }).dblclick();
    await expect(messages.line('24,241')).toHaveAttribute('aria-selected', 'true');
  });

  await test.step('following shows new messages and stops when the user selects one', async () => {
    await app.page.getByRole('button', { name: 'Follow' }).click();
    await expect(messages.line('30,000')).toBeVisible();
    const connection = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
    await jetstream(connection).publish('events.odd.1', 'new');
    await connection.close();
    await expect(messages.line('30,001')).toBeVisible();
    await messages.line('30,001').click();
    await expect(app.page.getByRole('button', { name: 'Follow', exact: true })).toHaveAttribute(
      'aria-pressed',
      'false',
    );
  });

  await test.step('holding the button deletes one message', async () => {
    await messages.panel.getByRole('button', { name: 'Delete' }).click();
    const dialog = app.page.getByRole('dialog', { name: 'Delete message 30,001' });
    await hold(app.page, dialog.getByRole('button', { name: 'Delete', exact: true }));
    await expect(messages.line('30,001')).toHaveCount(0);
    await expect(messages.panel.getByRole('heading', { name: '30,000' })).toBeVisible();
  });

  await meetsAA(app.page, 'messages');
});
