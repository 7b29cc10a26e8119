import { jetstream, jetstreamManager, type ConsumerConfig, type StreamConfig } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { headers } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { Host } from '#features/contracts.ts';
import { describeCheck } from '../../model/request/outcome.ts';
import { Expectation } from '../../model/request/request-file.ts';
import { checksAfter, positionsOf } from './check-after.ts';

const lab = forAllTests(async () => {
  const core = await TestCore.ready();
  const connection = await core.connect(['n1']);
  const [manager, js] = [await jetstreamManager(connection), jetstream(connection)];
  return { core, manager, js, [Symbol.asyncDispose]: () => core[Symbol.asyncDispose]() };
});

const CANNOT = expect.stringContaining('Jetlab cannot check whether') as string;

/** Creates a stream on `NAME.*` with the consumer `c`. */
async function streamWith(name: string, config: Partial<StreamConfig>, consumer: Partial<ConsumerConfig> = {}) {
  await lab.manager.streams.add({ name, subjects: [`${name}.*`], ...config });
  await lab.manager.consumers.add(name, { durable_name: 'c', ack_policy: 'explicit', ...consumer });
  await until('Jetlab can read it', () => lab.core.call('consumer.get', { stream: name, name: 'c' }));
  const next = async (of = 'c') => (await (await lab.js.consumers.get(name, of)).next())!;
  return {
    next,
    publish: (token = 'a', body = '') => lab.js.publish(`${name}.${token}`, body),
    work: async (of = 'c') => (await next(of)).ackAck(),
    holds: (count: number) =>
      until(`it holds ${count}`, async () => (await lab.manager.streams.info(name)).state.messages === count),
  };
}

/** Begins a step. The returned function ends it, and gives `true` or the failure for each expectation. */
async function begin(written: object) {
  const expected = Expectation.parse({ eventually: '1ms', ...written });
  const before = await positionsOf(lab.core.host, expected);
  return async (host: Host = lab.core.host, ack?: { stream: string; seq: number; subject?: string }) =>
    (await checksAfter(host, expected, before, ack && { subject: '', ...ack })).map(
      (check) => check.isMet || describeCheck(check),
    );
}

const gets = (stream: string, ...counts: number[]) => ({
  consumers: counts.map((count) => ({ stream, consumer: 'c', gets: count })),
});

/** Returns a host that calls `act` after its first read of a key, to simulate a service slightly slower than Jetlab. */
function afterFirstLook(act: () => Promise<unknown>): Host {
  const { host } = lab.core;
  let acted: Promise<unknown> | undefined;
  const call: Host['call'] = async (name, input) => {
    const answer = await host.call(name, input);
    await (acted ??= act());
    return answer;
  };
  return { ...host, call };
}

test('a key is not taken as missing if the server lacks the write of the step', async () => {
  await new Kvm(lab.js).create('lagging');
  await until('Jetlab can read it', () => lab.core.call('kv.get', { bucket: 'lagging', key: 'a', from: 'leader' }));
  const end = await begin({ keys: [{ bucket: 'lagging', key: 'a', exists: false }] });

  expect(await end()).toEqual([true]);
  expect(await end(lab.core.host, { stream: 'KV_lagging', seq: 1, subject: '$KV.lagging.a' })).toEqual([CANNOT]);
});

test('a message that replaces a waiting one and is acked out of a work queue is not taken for none', async () => {
  const queue = await streamWith('REPLACED', { retention: 'workqueue', max_msgs: 1 });
  await queue.publish();
  const end = await begin(gets('REPLACED', 0, 1, 2));
  await queue.publish();
  await queue.work();
  await queue.holds(0);

  expect(await end()).toEqual([CANNOT, CANNOT, expect.stringContaining('it got between 0 and 1')]);
});

test.for(['limits', 'workqueue', 'interest'] as const)(
  'old messages that a worker catches up on do not count, with %s retention',
  async (retention) => {
    const name = `BACKLOG_${retention}`;
    const stream = await streamWith(name, { retention });
    await Promise.all([stream.publish(), stream.publish()]);
    const end = await begin(gets(name, 0, 1));
    await stream.work();
    expect(await end()).toEqual([true, expect.stringContaining('it got 0')]);

    await stream.publish();
    await stream.work();
    await stream.work();
    await stream.holds(retention === 'limits' ? 3 : 0);

    expect(await end()).toEqual([expect.stringContaining('it got 1'), true]);
  },
);

test('the redelivery of an old message is no new message, and that of a new one counts again', async () => {
  const stream = await streamWith('AGAIN', {}, { filter_subject: 'AGAIN.a' });
  await stream.publish();
  const old = await stream.next();
  const first = await begin(gets('AGAIN', 0, 1));
  await stream.publish('other');
  old.nak();
  await stream.work();
  expect(await first()).toEqual([true, expect.stringContaining('it got 0')]);

  const second = await begin(gets('AGAIN', 1, 2));
  await stream.publish();
  (await stream.next()).nak();
  await stream.work();

  expect(await second()).toEqual([expect.stringContaining('it got 2'), true]);
});

test('a consumer or stream that is created again cannot be compared with the old one', async () => {
  const stream = await streamWith('ANEW', {});
  await stream.publish();
  const end = await begin({ stored: [{ stream: 'ANEW', subject: 'ANEW.a' }], ...gets('ANEW', 0) });
  await lab.manager.consumers.delete('ANEW', 'c');
  await lab.manager.consumers.add('ANEW', { durable_name: 'c', ack_policy: 'explicit' });
  expect(await end()).toEqual([expect.stringContaining('got no message'), CANNOT]);

  await lab.manager.streams.delete('ANEW');
  await (await streamWith('ANEW', {})).publish();

  expect(await end()).toEqual([CANNOT, CANNOT]);
});

test('a new leader and a changed limit do not spoil the count', async () => {
  const stream = await streamWith('MOVED', { num_replicas: 3 });
  const end = await begin({
    stored: [{ stream: 'MOVED', subject: 'MOVED.a' }],
    ...gets('MOVED', 1),
  });
  await stream.publish();
  await lab.manager.streams.update('MOVED', { max_msgs: 10 });
  await lab.manager.consumers.update('MOVED', 'c', { max_deliver: 10 });
  await lab.core.call('raft.stepDown', { group: streamGroupId('MOVED') });
  await (await lab.core.connect(['n1'])).request('$JS.API.CONSUMER.LEADER.STEPDOWN.MOVED.c', '', { timeout: 10_000 });

  await until('both hold after the elections', async () => (await end()).every((check) => check === true), {
    lastSeen: end,
  });
});

test('an older message is not compared in place of one that a work queue has deleted', async () => {
  const queue = await streamWith('TAKEN', { retention: 'workqueue' });
  const end = await begin({ stored: [{ stream: 'TAKEN', subject: 'TAKEN.a', body: 'second' }] });
  await queue.publish('a', 'first');
  await queue.publish('a', 'second');
  await queue.next();
  await queue.work();
  await queue.holds(1);

  expect(await end()).toEqual([CANNOT]);
});

test('the marker that a server writes for an expired message is no message on that subject', async () => {
  await streamWith('MARKED', {});
  const marker = headers();
  marker.set('Nats-Marker-Reason', 'MaxAge');
  const end = await begin({ stored: [{ stream: 'MARKED', subject: 'MARKED.a' }] });
  await lab.js.publish('MARKED.a', '', { headers: marker });

  expect(await end()).toEqual([expect.stringContaining('got no message')]);
});

test('an old value of a key holds only if the step does not replace it', async () => {
  const bucket = await new Kvm(lab.js).create('state');
  await bucket.put('a', 'open');
  const written = { keys: [{ bucket: 'state', key: 'a', value: 'open' }], eventually: '200ms' };
  const end = await until('Jetlab reads the key', async () => {
    const ending = await begin(written);
    return (await ending())[0] === true && begin(written);
  });

  expect(await end(afterFirstLook(() => bucket.put('a', 'closed')))).toEqual([expect.stringContaining('"closed"')]);
});

test('a key whose name comes from the answer may be deleted a moment later', async () => {
  const bucket = await new Kvm(lab.js).create('locks');
  await bucket.put('a', '1');
  const expecting = (key: string) => Expectation.parse({ keys: [{ bucket: 'locks', key, exists: false }] });
  const before = await positionsOf(lab.core.host, expecting('{{id}}'));

  const checks = await checksAfter(
    afterFirstLook(() => bucket.delete('a')),
    expecting('a'),
    before,
  );

  expect(checks).toMatchObject([{ isMet: true }]);
});

// A former leader answers only for some milliseconds after it resumes, so this test repeats an earlier answer instead.
test.for([
  ['STALE_STATE', 1, 'stream.get', { name: 'STALE_STATE' }],
  ['STALE_READ', 1, 'message.read', { stream: 'STALE_READ', seq: 2, filter: null, limit: 1 }],
  ['STALE_CONSUMER', 0, 'consumer.get', { stream: 'STALE_CONSUMER', name: 'c' }],
] as const)('gets: 0 does not pass on an outdated answer: %s', async ([stream, backlog, request, asked]) => {
  const { host } = lab.core;
  const { publish } = await streamWith(stream, {});
  if (backlog > 0) await publish();
  const outdated = await host.call(request, asked);
  const call = ((name, input) =>
    name === request ? Promise.resolve(outdated) : host.call(name, input)) as Host['call'];
  const end = await begin(gets(stream, 0));

  expect(await end({ ...host, call }, await publish())).toEqual([CANNOT]);
});

test('a count among too many messages to compare says that it rests on the counters', async () => {
  const stream = await streamWith('MANY', {}, { filter_subject: 'MANY.own' });
  const expected = Expectation.parse(gets('MANY', 1));
  const before = await positionsOf(lab.core.host, expected);
  await Promise.all(Array.from({ length: 1_001 }, (_, i) => stream.publish(i === 0 ? 'own' : 'other')));

  expect(await checksAfter(lab.core.host, expected, before)).toMatchObject([
    { isMet: true, hasCaveat: true, text: expect.stringContaining('counters alone, because MANY got more than') },
  ]);
});

test('stored compares the headers of the message', async () => {
  await streamWith('HEADED', {});
  const wanted = ['Rate: 1.10', "Rate: '{{rate}}', Via: [a, b]", "Rate: '{{any}}'", 'Rate: 1.1', 'rate: 1.10'];
  const text = `jetlab: request
variables: { rate: '1.10' }
subject: HEADED.a
headers: { Rate: 1.10, Via: [a, b] }
expect:
  eventually: 1ms
  stored: [${wanted.map((one) => `{ stream: HEADED, subject: HEADED.a, headers: { ${one} } }`).join(', ')}]`;

  const { steps } = await lab.core.call('request.run', { path: 'a.yaml', text, environment: null });

  expect(steps[0]?.checks.slice(1).map(({ isMet, found }) => isMet || found)).toEqual([
    true,
    true,
    true,
    'header Rate: expected "1.1", got "1.10"',
    expect.stringContaining('the message has Rate'),
  ]);
});

test.for(['body', 'headers'])('two expected names in %s that become equal do not pass', async (part) => {
  const stream = `TWICE_${part}`;
  await streamWith(stream, {});
  const text = `jetlab: request
variables: { from: a, to: a }
subject: ${stream}.a
${part}: { a: 2 }
expect:
  stored: [{ stream: ${stream}, subject: ${stream}.a, ${part}: { '{{from}}': 1, '{{to}}': 2 } }]`;

  const { steps } = await lab.core.call('request.run', { path: 'a.yaml', text, environment: null });

  expect(steps[0]?.checks.at(-1)).toMatchObject({
    isMet: false,
    found: expect.stringContaining('Two fields get the name'),
  });
});

test.each([
  [5, 'a', /but had it during the step/],
  [1, 'a', /may have had a value/],
  [2, 'other', /has no key a$/],
])('a missing key that was deleted before Jetlab looked: history %i, after a put of %s', async (history, key, text) => {
  const name = `brief${history}`;
  const bucket = await new Kvm(lab.js).create(name, { history });
  await until('Jetlab can read it', () => lab.core.call('kv.get', { bucket: name, key: 'a', from: 'leader' }));
  const expected = Expectation.parse({ eventually: '1ms', keys: [{ bucket: name, key: 'a', exists: false }] });
  const before = await positionsOf(lab.core.host, expected);

  await bucket.put(key, '1');
  await bucket.delete('a');

  expect(await checksAfter(lab.core.host, expected, before)).toMatchObject([
    { isMet: true, text: expect.stringMatching(text) },
  ]);
});
