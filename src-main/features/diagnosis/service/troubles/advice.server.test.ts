import type { ConsumerConfig, StreamConfig } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import type { Verdict } from '../../model/finding.ts';
import { ackAll, troubleLab } from '../testing/trouble-lab.ts';

/* Follows ways out that have no command, with the official client. */
const { lab, make, whyStream, whyConsumer } = troubleLab();

const whyPublish = (subject: string) => lab.core.call('diagnosis.publish', { subject, size: 1 });
const stored = async (stream: string) => (await lab.manager.streams.info(stream)).state.messages;
const addStream = (name: string, config: Partial<StreamConfig>) => lab.manager.streams.add({ name, ...config });
const addConsumer = (stream: string, name: string, config: Partial<ConsumerConfig> = {}) =>
  lab.manager.consumers.add(stream, { durable_name: name, ack_policy: 'explicit', ...config });

async function untilAdvised(advice: string, ask: () => Promise<Verdict>): Promise<void> {
  let ways = '';
  const isAdvised = async () => {
    ways = JSON.stringify((await ask()).findings.map((finding) => finding.ways));
    return ways.includes(advice);
  };
  await until(`the answer says: ${advice}`, isAdvised, { lastSeen: () => ways });
}

test('without its rate limit, a consumer delivers the rest', async () => {
  await addStream('RATE', { max_msg_size: 200 });
  for (let count = 0; count < 100; count += 1) await lab.js.publish('RATE', new Uint8Array(100));
  const subscription = lab.connection.subscribe('to.rate');
  await addConsumer('RATE', 'w', { deliver_subject: 'to.rate', rate_limit_bps: 800 });
  await untilAdvised('remove the limit', () => whyConsumer('RATE'));

  await lab.manager.consumers.update('RATE', 'w', { rate_limit_bps: 0 });

  await until('all have come', () => subscription.getReceived() === 100);
  expect(await stored('RATE')).toBe(100);
});

test('with a deliver subject for each consumer, a client gets a message once', async () => {
  await addStream('TWINS', {});
  for (const name of ['w', 'v']) await addConsumer('TWINS', name, { deliver_subject: 'to.twins' });
  await untilAdvised('a deliver subject of its own', () => whyConsumer('TWINS'));

  await lab.manager.consumers.update('TWINS', 'v', { deliver_subject: 'to.other' });
  const [first, second] = [lab.connection.subscribe('to.twins'), lab.connection.subscribe('to.other')];
  await lab.js.publish('TWINS');

  await until('both have delivered', () => first.getReceived() + second.getReceived() === 2);
  expect(first.getReceived()).toBe(1);
});

test('another consumer reads what a widened filter has skipped', async () => {
  const consumer = await make('WIDENED', {}, { filter_subject: 'WIDENED.b' }, 3);
  await lab.js.publish('WIDENED.b');
  await ackAll(consumer, 1);
  await lab.manager.consumers.update('WIDENED', 'w', { filter_subject: 'WIDENED.*' });
  await untilAdvised('read them with another consumer', () => whyConsumer('WIDENED'));

  expect(await addConsumer('WIDENED', 'v', { filter_subject: 'WIDENED.a' })).toMatchObject({ num_pending: 3 });
});

test('with a higher limit, no more messages go unread', async () => {
  await make('TIGHT', { max_msgs: 2 }, {}, 5);
  await untilAdvised('Raise the limit', () => whyConsumer('TIGHT'));

  await lab.manager.streams.update('TIGHT', { max_msgs: 20 });
  await lab.js.publish('TIGHT.a');

  // The server updates a consumer's count after it has acknowledged the publish.
  await until('all three wait', async () => (await lab.manager.consumers.info('TIGHT', 'w')).num_pending === 3);
  expect(await stored('TIGHT')).toBe(3);
});

test('a stream stores a subject that is added to it', async () => {
  await make('ORDERS', {}, {}, 1);
  await untilAdvised('add it to ORDERS', () => whyPublish('ORDER.a'));

  await lab.manager.streams.update('ORDERS', { subjects: ['ORDERS.*', 'ORDER.a'] });
  await lab.js.publish('ORDER.a');

  expect(await stored('ORDERS')).toBe(2);
});

test('an interest stream keeps a message once it has a consumer', async () => {
  await addStream('LONELY', { retention: 'interest' });
  await lab.js.publish('LONELY');
  await untilAdvised('Create a consumer before you publish', () => whyStream('LONELY'));

  await addConsumer('LONELY', 'w');
  await lab.js.publish('LONELY');

  expect(await stored('LONELY')).toBe(1);
});

test('a copy of a sealed stream takes new messages', async () => {
  await make('SEALED', {}, {}, 2);
  await lab.manager.streams.update('SEALED', { sealed: true });
  await untilAdvised('a new stream with other subjects', () => whyStream('SEALED'));

  await addStream('OPEN', { sources: [{ name: 'SEALED' }], subjects: ['OPEN.*'] });
  await until('it has copied', async () => (await stored('OPEN')) === 2);

  expect(await lab.js.publish('OPEN.a')).toMatchObject({ stream: 'OPEN', seq: 3 });
  expect(await stored('SEALED')).toBe(2);
});

test('a copy with a lower start gets the messages', async () => {
  await make('EARLY', {}, {}, 2);
  await addStream('LATE', { mirror: { name: 'EARLY', opt_start_seq: 100 } });
  await untilAdvised('another copy with a lower opt_start_seq', () => whyStream('LATE'));

  await addStream('TIMELY', { mirror: { name: 'EARLY', opt_start_seq: 1 } });

  await until('it has copied', async () => (await stored('TIMELY')) === 2);
  expect(await stored('EARLY')).toBe(2);
});

test('with one of two paths, a message is copied once', async () => {
  await make('ROOT', {}, {}, 1);
  await addStream('BRANCH', {});
  await addStream('BOTH', { sources: [{ name: 'ROOT' }, { name: 'BRANCH' }] });
  // In the other order, the server would refuse the two paths as a cycle.
  await lab.manager.streams.update('BRANCH', { sources: [{ name: 'ROOT' }] });
  await untilAdvised('Keep one path', () => whyStream('BOTH'));

  await lab.manager.streams.update('BOTH', { sources: [{ name: 'BRANCH' }] });
  await lab.js.publish('ROOT.b');

  await until('it has copied', async () => (await stored('BOTH')) > 2);
  expect(await stored('BOTH')).toBe(3);
});

test('a bucket with a subject transform finds the keys of its source', async () => {
  const buckets = new Kvm(lab.js);
  await (await buckets.create('origin')).put('key', 'value');
  const ofBucket = { max_msgs_per_subject: 1, allow_direct: true };
  await addStream('KV_plain', { ...ofBucket, subjects: ['$KV.plain.>'], sources: [{ name: 'KV_origin' }] });
  await untilAdvised('Create a second bucket NAME', () => whyStream('KV_plain'));

  const source = { name: 'KV_origin', subject_transforms: [{ src: '$KV.origin.>', dest: '$KV.second.>' }] };
  await addStream('KV_second', { ...ofBucket, subjects: ['$KV.second.>'], sources: [source] });

  await until('it has copied', async () => (await stored('KV_second')) === 1);
  expect((await (await buckets.open('second')).get('key'))?.string()).toBe('value');
});

test('a purge of the subjects without a consumer leaves the other messages of an interest stream', async () => {
  await make('LEFT', {}, { filter_subject: 'LEFT.b' }, 3);
  await lab.js.publish('LEFT.b');
  await lab.manager.streams.update('LEFT', { retention: 'interest' } as StreamConfig);
  await untilAdvised('purge only these subjects', () => whyStream('LEFT'));

  await lab.manager.streams.purge('LEFT', { filter: 'LEFT.a' });

  expect(await stored('LEFT')).toBe(1);
});
