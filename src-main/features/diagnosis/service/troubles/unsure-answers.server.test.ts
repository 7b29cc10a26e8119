import { nanos } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { judgeCase } from '../../model/case-file.ts';
import { ackAll, row, said, troubleLab, warnings } from '../testing/trouble-lab.ts';

/* In each of these situations, the counters alone would give a reassuring answer. */
const { lab, make, whyStream, whyConsumer } = troubleLab();

test('repetitions are a warning behind a filter, on a stream that has dropped messages', async () => {
  const consumer = await make('TWICE', { max_msgs: 20 }, { filter_subject: 'TWICE.a', ack_wait: nanos(60_000) }, 0);
  const next = async () => {
    for (const to of ['b', 'b', 'a']) await lab.js.publish(`TWICE.${to}`, 'x');
    return consumer.next();
  };
  for (let i = 0; i < 30; i += 1) await (await next())?.ackAck();
  for (const message of [await next(), await next(), await next()]) message?.nak();
  for await (const _unacked of await consumer.fetch({ max_messages: 3 }));

  expect(warnings(await whyConsumer('TWICE'))).toContain('consumer.repeats');
  expect(warnings(await whyStream('TWICE'))).toContain('consumer.repeats');
});

test('given-up messages are named also below the ack floor', async () => {
  const consumer = await make(
    'JOBS',
    { retention: 'workqueue', num_replicas: 3, placement: { cluster: '', tags: [] } },
    { max_deliver: 2 },
    5,
  );
  const worker = await consumer.consume({ callback: (job) => (job.seq % 2 === 0 ? job.nak() : job.ack()) });
  await until('two are given up', async () => {
    const { num_ack_pending: held, delivered } = await consumer.info();
    return held === 0 && delivered.consumer_seq === 7;
  });

  const { findings } = await whyConsumer('JOBS').finally(() => worker.stop());

  expect(findings[0]?.evidence).toContainEqual({ label: 'Stored among them', value: 'sequence 2, 4' });
});

test('given-up messages outlast an edit of their consumer, but not the consumer', async () => {
  const consumer = await make('EDITED', {}, { max_deliver: 1, ack_wait: nanos(50) }, 3);
  const worker = await consumer.consume({ callback: () => undefined });
  const done = async () => row(await whyConsumer('EDITED'), 'Done') ?? '';
  await until('three are given up', async () => (await done()).includes('at least 3 messages given up'));
  worker.stop();

  await lab.manager.consumers.update('EDITED', 'w', { description: 'changed' });

  expect(await done()).toContain('at least 3 messages given up');
  await lab.manager.streams.delete('EDITED');
  await make('EDITED', {}, { max_deliver: 1 }, 0);
  expect(said(await whyConsumer('EDITED'))).not.toContain('max_deliver');
});

test('a way out that cannot be undone says so', async () => {
  await make('TTL', {}, {}, 0);

  const verdict = await lab.core.call('diagnosis.publish', {
    subject: 'TTL.a',
    size: 1,
    headers: [['Nats-TTL', '1h']],
  });

  expect(verdict.findings[0]?.ways[0]?.text).toContain('Nobody can turn allow_msg_ttl off again');
});

test('a stream proves a loss by the start time of its consumer', async () => {
  const start = { deliver_policy: 'by_start_time', opt_start_time: new Date(0).toISOString() } as const;
  const consumer = await make('TIMED', { max_msgs: 2 }, start, 6);
  await ackAll(consumer, 2);

  expect(row(await whyStream('TIMED'), 'Consumer w')).toContain('at least 4 gone unread');
});

test('a filter that the stream no longer takes is named while messages are pending', async () => {
  await make('MOVED', {}, { filter_subject: 'MOVED.a' }, 2);
  await lab.manager.streams.update('MOVED', { subjects: ['ELSEWHERE.*'] });

  expect(said(await whyConsumer('MOVED'))).toContain(
    'MOVED stored MOVED.a until an update removed it from its subjects.',
  );
});

test('two sources that lead to one origin are named, unless their filters divide it', async () => {
  await make('TOP', {}, {}, 2);
  await lab.js.publish('TOP.b', 'x');
  const copies = {
    LEFT: [[{ name: 'TOP' }], 3],
    RIGHT: [[{ name: 'TOP' }], 3],
    BOTH: [[{ name: 'LEFT' }, { name: 'RIGHT' }], 6],
    APART: [
      [
        { name: 'LEFT', filter_subject: 'TOP.a' },
        { name: 'RIGHT', filter_subject: 'TOP.b' },
      ],
      3,
    ],
  } as const;
  for (const [name, [sources, count]] of Object.entries(copies)) {
    await lab.manager.streams.add({ name, sources: [...sources] });
    await until('it has copied', async () => (await lab.manager.streams.info(name)).state.messages === count);
  }

  expect(said(await whyStream('BOTH'))).toContain('both lead to TOP');
  expect(warnings(await whyStream('APART'))).not.toContain('stream.source-paths');
});

test.for(['all', 'explicit'] as const)(
  'a diagnosis keeps the order of redeliveries with ack_policy %s',
  async (policy) => {
    const name = `ORDER_${policy}`;
    const consumer = await make(name, {}, { ack_policy: policy, ack_wait: nanos(600_000) }, 3);
    const fetch = async () => Array.fromAsync(await consumer.fetch({ max_messages: 3 }));
    for (const message of await fetch()) message.nak();
    const requests = lab.connection.subscribe(`$JS.API.CONSUMER.MSG.NEXT.${name}.w`);
    await lab.connection.flush();

    await whyConsumer(name);

    expect(requests.getReceived()).toBe(0);
    expect((await fetch()).map(({ seq }) => seq)).toEqual([1, 2, 3]);
  },
);

test('nothing is promised while a fault cuts nodes off, also in a saved case', async () => {
  await make('CUT', {}, {}, 5);
  const publish = { subject: 'CUT.a', size: 1, headers: [] };
  expect((await whyConsumer('CUT')).next?.gets).toBe('messages');

  const link = { from: { by: 'node', node: 'n2' }, to: { by: 'node', node: 'n3' } } as const;
  await lab.core.call('fault.inject', { recipe: { kind: 'link.cut', link } });

  const saved = await lab.core.call('diagnosis.case', { stream: 'CUT', consumer: 'w', watchMs: 300 });
  expect((await whyConsumer('CUT')).next?.gets).toBe('unknown');
  expect(judgeCase(saved).next?.gets).toBe('unknown');
  expect(said(await lab.core.call('diagnosis.publish', publish))).not.toContain('CUT stores it');
});
