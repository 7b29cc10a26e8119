import { headers } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { said, troubleLab, warnings } from '../testing/trouble-lab.ts';

const { lab, make, whyStream, whyConsumer } = troubleLab({ callLog: false });

test('a schedule that a later message has ended is not said to fire', async () => {
  await make('ENDED', { allow_msg_schedules: true }, { filter_subject: 'ENDED.to' }, 0);
  const schedule = headers();
  schedule.set('Nats-Schedule', `@at ${new Date(Date.now() + 3_600_000).toISOString()}`);
  schedule.set('Nats-Schedule-Target', 'ENDED.to');
  const ends = async () =>
    (await lab.core.call('diagnosis.message', { stream: 'ENDED', seq: 1 })).ends.map(({ by }) => by);

  await lab.connection.request('ENDED.at', '', { headers: schedule, timeout: 5_000 });
  expect(await ends()).toContain('schedule');
  await lab.connection.request('ENDED.at');
  expect(await ends()).not.toContain('schedule');
});

test('an id that only the server knows does not hide that nobody wants a message', async () => {
  await make('UNWANTED', { retention: 'interest' }, { filter_subject: 'UNWANTED.b' }, 1);

  const verdict = await lab.core.call('diagnosis.publish', {
    subject: 'UNWANTED.a',
    size: 1,
    headers: [['Nats-Msg-Id', 'new']],
  });

  expect(verdict.outcome?.at).toBe('unknown');
  expect(warnings(verdict)).toEqual(['publish.no-interest']);
});

test('a publish to a work queue says that no consumer takes its subject', async () => {
  await make('UNTAKEN', { retention: 'workqueue' }, { filter_subject: 'UNTAKEN.b' }, 0);
  const ask = async (subject: string) => said(await lab.core.call('diagnosis.publish', { subject, size: 1 }));

  expect(await ask('UNTAKEN.a')).toContain('none of its consumers takes UNTAKEN.a');
  expect(await ask('UNTAKEN.b')).not.toContain('none of its consumers');
});

test('the answer about a job that is gone names a term', async () => {
  const worker = await make('TERMED', { retention: 'workqueue' }, {}, 1);

  (await worker.next())?.term('bad order');
  await until('the advisory has come', async () => said(await whyStream('TERMED')).includes('bad order'));

  await expect(lab.core.call('diagnosis.message', { stream: 'TERMED', seq: 1 })).rejects.toMatchObject({
    help: expect.stringContaining('bad order'),
  });
});

test('the answer about a stream names a second subscriber that gets each message too', async () => {
  await lab.manager.streams.add({ name: 'TWICE' });
  lab.connection.subscribe('to.twice');
  await lab.manager.consumers.add('TWICE', { durable_name: 'w', ack_policy: 'explicit', deliver_subject: 'to.twice' });
  expect(warnings(await whyStream('TWICE'))).toEqual([]);

  lab.connection.subscribe('to.twice');

  await until('it is named', async () => warnings(await whyStream('TWICE')).includes('consumer.several-subscribers'));
});

test('a purge of messages in flight, which no advisory reports, is not checked', async () => {
  const worker = await make('SWEPT', {}, {}, 1);
  await worker.next();

  await lab.manager.streams.purge('SWEPT');

  expect((await whyConsumer('SWEPT')).checks).toContainEqual(
    expect.objectContaining({ code: 'consumer.maybe-deleted-unacked', result: 'not-checked' }),
  );
});

test('the acks show repetitions that a filter and a limit hide in the counters', async () => {
  const worker = await make('HIDDEN', { max_msgs: 5 }, { filter_subject: 'HIDDEN.b', ack_wait: 1e8 }, 1_000);
  await worker.consume({
    callback: (message) => {
      if (message.redelivered) message.ack();
    },
  });
  const publisher = setInterval(() => {
    for (const token of 'baa') lab.connection.publish(`HIDDEN.${token}`);
  }, 300);

  const ask = () => lab.core.call('diagnosis.consumer', { stream: 'HIDDEN', consumer: 'w', watchMs: 2_000 });
  const isShown = async () => warnings(await ask()).includes('consumer.repeats');
  await until('they are shown', isShown).finally(() => clearInterval(publisher));

  expect((await whyStream('HIDDEN')).checks.map(({ code }) => code)).toContain('stream.filtered-readers');
});

test('the answer about a stream shows the finished repetitions of a consumer with a filter', async () => {
  const worker = await make('AGAIN', {}, { filter_subject: 'AGAIN.b' }, 10);
  await lab.js.publish('AGAIN.b');

  (await worker.next())?.nak();
  await (await worker.next())?.ackAck();

  expect(said(await whyStream('AGAIN'))).toContain('2 deliveries of AGAIN/w are at least 1 more');
});
