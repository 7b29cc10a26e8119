import { AckPolicy, jetstream, jetstreamManager, type JetStreamManager } from '@nats-io/jetstream';
import { expect } from '../../fixtures.ts';
import { hold } from '../../pages/hold.ts';
import type { Dice } from '../sequence.ts';
import type { Shown } from './shown.ts';
import { testSequences, type Desk } from './window-sequences.ts';

const NAME = 'ORDERS';
const SUBJECTS = ['orders.red', 'orders.green', 'orders.blue'];
const CONSUMERS = ['billing', 'audit'];

interface World extends Desk {
  manager: JetStreamManager;
  /** The last sequence at the time of the last search. */
  searchedTo: number;
}

const orNull = <T>(reading: Promise<T>): Promise<T | null> => reading.catch(() => null);
const infoOf = ({ manager }: World) => orNull(manager.streams.info(NAME));
const consumersOf = async ({ manager }: World) => (await orNull(manager.consumers.list(NAME).next())) ?? [];

async function messagesOf(world: World): Promise<{ seq: number; subject: string; text: string }[]> {
  const { first_seq: first = 1, last_seq: last = 0 } = (await infoOf(world))?.state ?? {};
  const all = Array.from({ length: Math.max(0, last - first + 1) }, (_, at) => first + at).filter((seq) => seq > 0);
  const found = await Promise.all(all.map((seq) => orNull(world.manager.streams.getMessage(NAME, { seq }))));
  return found.flatMap((one) => (one ? [{ seq: one.seq, subject: one.subject, text: one.string() }] : []));
}

const create = ({ manager }: World) =>
  manager.streams.add({ name: NAME, subjects: ['orders.>'], num_replicas: 3, allow_direct: true });

/** An action that needs the stream. Without it, the other client creates it instead. */
const onStream =
  (action: (world: World, dice: Dice) => Promise<unknown>) =>
  async (world: World, dice: Dice): Promise<unknown> => {
    if (await infoOf(world)) return action(world, dice);
    dice.tell('the client creates the stream');
    return create(world);
  };

const publish = onStream(async ({ client }, { pick, tell }) => {
  const count = pick([1, 3, 7, 30]);
  tell(`the client publishes ${count}`);
  for (let at = 0; at < count; at++)
    await jetstream(client).publish(SUBJECTS[(at + count) % 3] ?? '', at % 2 === 0 ? 'needle' : 'hay');
});

async function openMessages({ app: { page }, go }: World): Promise<void> {
  if (!page.url().includes('/messages')) await go(`/streams/${NAME}/messages`);
  const close = page.getByRole('button', { name: 'Close search' });
  await expect(page.getByRole('toolbar', { name: 'Browse messages' }).or(close)).toBeVisible();
  if (await close.isVisible()) await close.click();
}

/** Answers the question before a loss. Then presses the Undo that is offered, and expects all that was there. */
async function confirmLoss(world: World, { pick, tell }: Dice, button: RegExp): Promise<void> {
  const { page } = world.app;
  const [messages, consumers] = [await messagesOf(world), await consumersOf(world)];
  const notifications = page.getByRole('region', { name: 'Notifications' });
  for (const old of await notifications.getByRole('button', { name: 'Dismiss' }).elementHandles())
    await old.evaluate((one: HTMLElement) => one.click());
  const question = page.getByRole('alertdialog');
  await question.getByRole('textbox').last().fill(NAME);
  await question.getByRole('button', { name: button }).click();
  await expect(question).toBeHidden();
  if (messages.length === 0 || pick([true, false])) return;
  tell('  undo');
  const isThere = (await infoOf(world)) !== null;
  await notifications.getByRole('button', { name: 'Undo', exact: true }).click();
  if (isThere) {
    const dialog = page.getByRole('dialog', { name: `Restore ${NAME}` });
    await dialog.getByText('Replace the current stream').click();
    await hold(page, dialog.getByRole('button', { name: /^Replace ORDERS/ }));
  }
  await expect(notifications).toContainText(/restored/i);
  await expect.poll(() => messagesOf(world)).toEqual(messages);
  await expect
    .poll(async () => (await consumersOf(world)).map(({ name }) => name))
    .toEqual(consumers.map(({ name }) => name));
}

const actions: Record<string, (world: World, dice: Dice) => unknown> = {
  publish,
  publishAgain: publish,
  deleteMessage: onStream(async (world, { pick, tell }) => {
    const { seq } = pick((await messagesOf(world)).slice(-8));
    tell(`the client deletes message ${seq}`);
    await world.manager.streams.deleteMessage(NAME, seq, false);
  }),
  purge: onStream(({ manager }, { pick, tell }) => {
    const what = pick([{ filter: pick(SUBJECTS) }, { filter: pick(SUBJECTS) }, { keep: 2 }]);
    tell(`the client purges ${JSON.stringify(what)}`);
    return manager.streams.purge(NAME, what);
  }),
  configure: onStream(({ manager }, { pick, tell }) => {
    const change = pick([{ max_msgs_per_subject: pick([4, -1]) }, { description: pick(['ours', 'theirs']) }]);
    tell(`the client sets ${JSON.stringify(change)}`);
    return manager.streams.update(NAME, change);
  }),
  recreate: onStream(async (world, dice) => {
    dice.tell('the client deletes the stream, and creates it again');
    await world.manager.streams.delete(NAME);
    await create(world);
    await publish(world, dice);
  }),
  consumer: onStream(async (world, { pick, tell }) => {
    const { manager, client } = world;
    const name = pick(CONSUMERS);
    const isThere = (await consumersOf(world)).some((one) => one.name === name);
    const how = isThere ? pick(['reads with', 'reads with', 'changes', 'changes', 'deletes']) : 'adds';
    tell(`the client ${how} ${name}`);
    if (how === 'adds')
      await manager.consumers.add(NAME, { durable_name: name, ack_policy: AckPolicy.Explicit, ack_wait: 3_600e9 });
    if (how === 'changes') await manager.consumers.update(NAME, name, { description: pick(['a', 'b', 'c']) });
    if (how === 'deletes') await manager.consumers.delete(NAME, name);
    if (how === 'reads with') {
      const message = await (await jetstream(client).consumers.get(NAME, name)).next({ expires: 1_000 });
      if (pick([true, false])) await message?.ackAck();
    }
  }),

  async look(world, { pick, tell }) {
    const consumers = (await consumersOf(world)).map(({ name }) => `/${NAME}/consumers/${name}/config`);
    const path = pick([
      '',
      ...['overview', 'messages', 'consumers', 'config'].map((tab) => `/${NAME}/${tab}`),
      ...consumers,
    ]);
    tell(`open /streams${path}`);
    await world.go(`/streams${path}`);
  },
  filter: onStream(async (world, { pick, tell }) => {
    const filter = pick([...SUBJECTS, '']);
    tell(`filter the messages by "${filter}"`);
    await openMessages(world);
    const field = world.app.page.getByRole('textbox', { name: 'Filter by subject' });
    await field.fill(filter);
    await field.press('Enter');
  }),
  select: onStream(async (world, { pick, tell }) => {
    const { seq } = pick((await messagesOf(world)).slice(-8));
    tell(`select message ${seq}`);
    await world.go(`/streams/${NAME}/messages/${seq}`);
  }),
  search: onStream(async (world, { tell }) => {
    const { page } = world.app;
    tell('search for needle');
    await openMessages(world);
    await page.getByRole('textbox', { name: 'Filter by subject' }).fill('');
    await page.getByRole('button', { name: 'Search content' }).click();
    world.searchedTo = (await infoOf(world))?.state.last_seq ?? 0;
    await page.getByRole('textbox', { name: /^Text in the payload/ }).fill('needle');
    await page.keyboard.press('Enter');
  }),
  purgeHere: onStream(async (world, dice) => {
    const subject = dice.pick(SUBJECTS);
    dice.tell(`purge ${subject}`);
    await world.app.command(`purge ${NAME}`, { hold: true });
    const question = world.app.page.getByRole('alertdialog');
    await question.getByText('One subject').click();
    await question.getByRole('textbox', { name: 'Subject' }).fill(subject);
    await confirmLoss(world, dice, /^Purge/);
  }),
  deleteHere: onStream(async (world, dice) => {
    dice.tell('delete the stream');
    await world.app.command(`delete ${NAME}`, { hold: true });
    await confirmLoss(world, dice, /^Delete/);
  }),
  editHere: onStream(async (world, { pick, tell }) => {
    const { page } = world.app;
    const mine = `edit ${Date.now()}`;
    const theirs = pick([100, 200]);
    tell(`edit the description, while the client sets max_msg_size to ${theirs}`);
    await world.go(`/streams/${NAME}/edit`);
    await page.getByRole('textbox', { name: /^Description/ }).fill(mine);
    await world.manager.streams.update(NAME, { max_msg_size: theirs });
    await page
      .getByRole('navigation', { name: /^Steps of/ })
      .getByRole('button', { name: /Review/ })
      .click();
    await page.getByRole('button', { name: 'Apply changes' }).click();
    await expect(page).toHaveURL(/config$/, { timeout: 20_000 });
    expect((await infoOf(world))?.config).toMatchObject({ description: mine, max_msg_size: theirs });
  }),
};

async function check(world: World, { tables, figures, regions, text }: Shown): Promise<void> {
  const [info, consumers, messages] = await Promise.all([infoOf(world), consumersOf(world), messagesOf(world)]);
  const path = new URL(world.app.page.url()).pathname;
  const [, , , tab, item] = path.split('/');
  if (tab === undefined) {
    const row = { Messages: String(messages.length), Consumers: String(consumers.length) };
    return expect(tables['Streams'] ?? []).toMatchObject(info ? [row] : []);
  }
  if (info === null) return expect(text).toContain(`There is no stream ${NAME}`);
  const { first_seq: first, last_seq: last } = info.state;
  expect(figures[`Figures of ${NAME}`]).toMatchObject({
    Messages: String(messages.length),
    'First seq': String(first),
    'Last seq': String(last),
  });

  if (tab === 'config')
    expect(JSON.parse(regions['Stream configuration as JSON'] ?? '')).toMatchObject(set(info.config));
  if (tab === 'overview')
    for (const subject of SUBJECTS) {
      const count = messages.filter((one) => one.subject === subject).length;
      expect(new RegExp(`${subject} (\\d+)`).exec(text)?.[1] ?? '0', subject).toBe(String(count));
    }
  if (tab === 'consumers' && item === undefined)
    expect(
      (tables[`Consumers of ${NAME}`] ?? [])
        .map((row) => `${row['Consumer']} ${row['Pending']} ${row['In flight']}`)
        .toSorted(),
    ).toEqual(consumers.map((one) => `${one.name} ${one.num_pending} ${one.num_ack_pending}`).toSorted());
  else if (tab === 'consumers') {
    const consumer = consumers.find(({ name }) => name === item);
    if (consumer === undefined) expect(text).toContain(`has no consumer ${item}`);
    else expect(JSON.parse(regions['Consumer configuration as JSON'] ?? '')).toMatchObject(set(consumer.config));
  }
  if (tab !== 'messages') return;

  if (item !== undefined)
    expect(/does not exist|no longer in/.test(regions['Selected message'] ?? ''), `message ${item} is gone`).toBe(
      !messages.some(({ seq }) => seq === Number(item)),
    );
  if (text.includes('Search content')) {
    const found = messages.filter((one) => one.text === 'needle' && one.seq <= world.searchedTo).map(({ seq }) => seq);
    const rows = tables['Messages found']?.map((row) => Number(row['Seq']));
    if (rows) expect(rows).toEqual(found.slice(0, Math.max(8, rows.length)));
    return;
  }
  const [label = '', rows = []] = Object.entries(tables).find(([name]) => name.startsWith('Messages of')) ?? [];
  const filter = / on (.*)/.exec(label)?.[1];
  const matching = messages.filter(({ subject }) => filter === undefined || subject === filter);
  if (filter) expect(text).toMatch(new RegExp(`matches ${matching.length} messages? of ${messages.length}\\b`));
  const listed = rows.filter((row) => /^\d+$/.test(row['Seq'] ?? '')).map((row) => `${row['Seq']} ${row['Subject']}`);
  const all = matching.map(({ seq, subject }) => `${seq} ${subject}`).toReversed();
  const newer = Math.max(0, all.indexOf(listed[0] ?? ''));
  expect(listed).toEqual(all.slice(newer, newer + Math.max(listed.length, 1)));
  expect(Number(/Show (\d+) newer/.exec(text)?.[1] ?? newer), 'newer messages').toBe(newer);
}

/** The fields of a configuration that the sequences change. */
const set = (config: object) =>
  Object.fromEntries(
    Object.entries(config).filter(([name]) => /^(description|max_msgs_per_subject|max_msg_size)$/.test(name)),
  );

testSequences<World>(
  'the window agrees with the servers about a stream and its consumers',
  {
    async open(desk, dice) {
      const world = { ...desk, manager: await jetstreamManager(desk.client), searchedTo: 0 };
      await orNull(world.manager.streams.delete(NAME));
      await create(world);
      await publish(world, dice);
      await desk.go(`/streams/${NAME}/messages`);
      return world;
    },
    actions,
    check,
  },
  3,
);
