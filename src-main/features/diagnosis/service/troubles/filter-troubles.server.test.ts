import { expect, test } from 'vitest';
import { ackAll, commands, row, said, troubleLab, warnings } from '../testing/trouble-lab.ts';

/* Reproduces problems with filters that users have reported, and checks Jetlab's diagnosis of each. */
const { lab, make, whyStream, whyConsumer } = troubleLab({ callLog: false });

test.concurrent('a consumer with a filter is warned while a limit removes messages that it has not reached', async () => {
  await make('OUTRUN', { max_msgs: 5 }, { filter_subject: 'OUTRUN.a' }, 10);
  const publisher = setInterval(() => lab.connection.publish('OUTRUN.a'), 20);

  const verdict = await whyConsumer('OUTRUN').finally(() => clearInterval(publisher));

  expect(warnings(verdict)).toContain('consumer.missed');
});

test.concurrent('a filter outside the stream gets no command that would widen it', async () => {
  await make('TICKETS', {}, { filter_subject: 'help.TICKETS.closed' }, 1);

  const [first] = (await whyConsumer('TICKETS')).findings;

  expect(first?.code).toBe('consumer.matches-nothing');
  expect(first?.ways.flatMap(({ command }) => command ?? [])).toEqual([]);
});

test.concurrent('a changed filter is not taken for repetitions', async () => {
  const consumer = await make('MOVED', {}, { filter_subject: 'MOVED.a' }, 10);
  await ackAll(consumer, 10);
  await lab.manager.consumers.update('MOVED', 'w', { filter_subject: 'MOVED.b' });
  await lab.js.publish('MOVED.b');
  await ackAll(consumer, 1);

  const verdict = await whyConsumer('MOVED');

  expect(row(verdict, 'Repeated')).toContain('unless its filter was changed');
  expect(verdict.checks).toContainEqual(
    expect.objectContaining({ code: 'consumer.earlier-filter', result: 'not-checked' }),
  );
  expect(warnings(verdict)).toEqual([]);
});

test.concurrent('messages that a mirror has filtered out are no loss of its consumer', async () => {
  await make('WHOLE', {}, {}, 0);
  const consumer = await make('PART', { subjects: [], mirror: { name: 'WHOLE', filter_subject: 'WHOLE.a' } }, {}, 0);
  for (const subject of ['b', 'a', 'b', 'a']) await lab.js.publish(`WHOLE.${subject}`);
  await ackAll(consumer, 2);

  const verdicts = await Promise.all([whyConsumer('PART'), whyStream('PART')]);

  expect(JSON.stringify(verdicts)).not.toContain('went without a delivery');
  expect(row(verdicts[0], 'Gone unread')).toMatch(/^unknown/);
});

test.concurrent('messages that a wider filter has skipped are counted', async () => {
  const consumer = await make('WIDER', {}, { filter_subject: 'WIDER.b' }, 3);
  await lab.js.publish('WIDER.b');
  await ackAll(consumer, 1);
  expect(said(await whyConsumer('WIDER'))).toContain('WIDER/w has caught up');

  await lab.manager.consumers.update('WIDER', 'w', { filter_subject: 'WIDER.*' });

  expect(said(await whyConsumer('WIDER'))).toContain('past at least 3 stored messages');
});

test.concurrent('no filter is proposed that another consumer of the work queue has', async () => {
  await make('SLIP', { retention: 'workqueue' }, { filter_subject: 'SLIP.order' }, 0);
  await lab.manager.consumers.add('SLIP', { durable_name: 'o', ack_policy: 'explicit', filter_subject: 'SLIP.orders' });
  await lab.js.publish('SLIP.orders', 'x');

  const verdict = await whyConsumer('SLIP');

  expect(commands(verdict).join()).not.toContain('filter_subject');
  expect(JSON.stringify(verdict.findings)).toContain('filter on similar subjects: o (SLIP.orders)');
});

test.concurrent('repetitions that a wider filter hides are not counted as 0', async () => {
  const consumer = await make('HIDDEN', {}, { filter_subject: 'HIDDEN.b' }, 1);
  await lab.js.publish('HIDDEN.b');
  (await consumer.next())?.nak();
  await ackAll(consumer, 1);
  await lab.manager.consumers.update('HIDDEN', 'w', { filter_subject: 'HIDDEN.*' });

  expect(row(await whyConsumer('HIDDEN'), 'Repeated')).toMatch(/^unknown/);
});

test.concurrent('a consumer with a filter that has caught up shows that more went than it delivered', async () => {
  const consumer = await make('CAUGHT', { max_msgs: 2 }, { filter_subject: 'CAUGHT.a' }, 50);
  for await (const message of await consumer.fetch({ max_messages: 2 })) await message.ackAck();

  expect(said(await whyConsumer('CAUGHT'))).toContain(
    'no longer has 48 messages, and this consumer counts 2 deliveries',
  );
});

test.concurrent('jobs that a widened filter has skipped do not count as gone, and are said to be in danger', async () => {
  const consumer = await make('PAST', { retention: 'workqueue' }, { filter_subject: 'PAST.b' }, 3);
  await lab.js.publish('PAST.b');
  await (await consumer.next())?.ackAck();
  await lab.manager.consumers.update('PAST', 'w', { filter_subject: 'PAST.*' });

  const [{ ends }, verdict] = await Promise.all([
    lab.core.call('diagnosis.message', { stream: 'PAST', seq: 1 }),
    whyStream('PAST'),
  ]);

  expect(ends.map(({ by }) => by)).toContain('no-interest');
  expect(said(verdict)).not.toContain('went without a delivery');
});

test.concurrent('the answer about a stream names the stored messages that a widened filter has skipped', async () => {
  const consumer = await make('SKIPS', {}, { filter_subject: 'SKIPS.b' }, 3);
  await lab.js.publish('SKIPS.b');
  await (await consumer.next())?.ackAck();
  await lab.manager.consumers.update('SKIPS', 'w', { filter_subject: 'SKIPS.*' });

  expect(said(await whyStream('SKIPS'))).toContain('SKIPS/w: The consumer is past at least 3 stored messages');
});

test.concurrent('a job that comes again and again is a warning in a work queue with other jobs too', async () => {
  const consumer = await make('SHARED_JOBS', { retention: 'workqueue' }, { filter_subject: 'SHARED_JOBS.b' }, 20);
  await lab.manager.consumers.add('SHARED_JOBS', {
    durable_name: 'a',
    ack_policy: 'explicit',
    filter_subject: 'SHARED_JOBS.a',
  });
  await ackAll(await lab.js.consumers.get('SHARED_JOBS', 'a'), 20);
  for (const job of ['good', 'bad']) await lab.js.publish('SHARED_JOBS.b', job);
  await ackAll(consumer, 1);
  for (let tries = 0; tries < 8; tries += 1) (await consumer.next())?.nak();

  expect(warnings(await whyStream('SHARED_JOBS'))).toContain('consumer.repeats');
});

test.concurrent.each([
  ['RENAMED', 'RENAMED.*', 'renames each message'],
  ['BEYOND', 'p.3.*', 'only the partitions 0 to 2'],
])('the transform of %s never gives %s', async (name, filter, reason) => {
  const transform = { src: `${name}.*`, dest: 'p.{{partition(3,1)}}.{{wildcard(1)}}' };
  await make(name, { subjects: [`${name}.>`], subject_transform: transform }, { filter_subject: filter }, 2);

  const verdict = await whyConsumer(name);

  expect(warnings(verdict)).toContain('consumer.matches-nothing');
  expect(said(verdict)).toContain(reason);
});

test.concurrent('the only consumer of a work queue says that more jobs are gone than it has delivered', async () => {
  await ackAll(await make('TIGHT', { retention: 'workqueue', max_msgs: 5 }, { filter_subject: 'TIGHT.a' }, 20), 5);

  expect(said(await whyConsumer('TIGHT'))).toContain('no longer has 20 messages, and this consumer counts 5');
});

test.concurrent('a widened filter on an interest stream names the stored messages that it has passed', async () => {
  const consumer = await make('KEPT', { retention: 'interest' }, { filter_subject: 'KEPT.a' }, 0);
  await lab.manager.consumers.add('KEPT', { durable_name: 'slow', ack_policy: 'explicit' });
  for (const token of 'bababa') await lab.js.publish(`KEPT.${token}`);
  await ackAll(consumer, 3);
  await lab.manager.consumers.update('KEPT', 'w', { filter_subject: 'KEPT.*' });

  expect(said(await whyConsumer('KEPT'))).toContain('past at least 3 stored messages');
});

test.concurrent.for([0, 10])('two workers of a work queue together show their %i repetitions', async (repeats) => {
  const name = `JOINT${repeats}`;
  const worker = await make(name, { retention: 'workqueue' }, { filter_subject: `${name}.a` }, 0);
  await lab.manager.consumers.add(name, { durable_name: 'b', ack_policy: 'explicit', filter_subject: `${name}.b` });
  for (let count = 0; count < 40; count += 1) await lab.js.publish(`${name}.${count < 30 ? 'b' : 'a'}`);
  await ackAll(await lab.js.consumers.get(name, 'b'), 30);
  for (let count = 0; count < repeats; count += 1) (await worker.next())?.nak();
  await ackAll(worker, 10);

  const verdict = await whyStream(name);

  expect(Number(/At least (\d+) of the deliveries/.exec(said(verdict))?.[1] ?? 0)).toBe(repeats);
  expect(warnings(verdict)).toEqual(repeats === 0 ? [] : ['stream.joint-repeats']);
});
