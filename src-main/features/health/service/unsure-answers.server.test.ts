import { nanos } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { judgeCase } from '#features/diagnosis/model/case-file.ts';
import { row, said, troubleLab, warnings } from './testing/trouble-lab.ts';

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
  expect(warnings(await whyStream('TWICE'))).toContain('stream.repeats');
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

  const verdict = await lab.core.call('doctor.publish', { subject: 'TTL.a', size: 1, headers: [['Nats-TTL', '1h']] });

  expect(verdict.findings[0]?.ways[0]?.text).toContain('Nobody can turn allow_msg_ttl off again');
});

test('nothing is promised while a fault cuts nodes off, also in a saved case', async () => {
  await make('CUT', {}, {}, 5);
  const publish = { subject: 'CUT.a', size: 1, headers: [] };
  expect((await whyConsumer('CUT')).next?.gets).toBe('messages');

  const link = { from: { by: 'node', node: 'n2' }, to: { by: 'node', node: 'n3' } } as const;
  await lab.core.call('fault.inject', { recipe: { kind: 'link.cut', link } });

  const saved = await lab.core.call('doctor.case', { stream: 'CUT', consumer: 'w', watchMs: 300 });
  expect((await whyConsumer('CUT')).next?.gets).toBe('unknown');
  expect(judgeCase(saved).next?.gets).toBe('unknown');
  expect(said(await lab.core.call('doctor.publish', publish))).not.toContain('CUT stores it');
});
