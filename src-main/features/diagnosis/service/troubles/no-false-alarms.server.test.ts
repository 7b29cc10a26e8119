import { Kvm } from '@nats-io/kv';
import { nanos } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { ackAll, on, row, said, troubleLab, warnings } from '../testing/trouble-lab.ts';

/* Checks that a diagnosis reports no problem that is not there, and does not contradict itself. */
const { lab, make, whyStream, whyConsumer } = troubleLab();

test.concurrent('a bucket says that no client uses the consumer which a listing of its keys has left', async () => {
  const kv = await new Kvm(lab.js).create('listed');
  await kv.put('a', '1');
  for await (const key of await kv.keys()) expect(key).toBe('a');
  await until('the listing has ended', async () =>
    (await lab.manager.consumers.list('KV_listed').next()).every(({ push_bound: isBound }) => !isBound),
  );
  await kv.put('b', '2');

  const verdict = await whyStream('listed');

  expect(warnings(verdict)).toEqual([]);
  expect(said(verdict)).toContain('is ephemeral, and no client is subscribed or asks');
});

test.concurrent('an ephemeral consumer without a client is a warning only in its own diagnosis', async () => {
  await lab.manager.streams.add({ name: 'LEFT', subjects: ['LEFT.*'], max_msgs: 2 });
  await lab.manager.consumers.add('LEFT', { name: 'w', ack_policy: 'explicit', inactive_threshold: nanos(600_000) });
  for (let sent = 0; sent < 5; sent += 1) await lab.js.publish('LEFT.a');

  expect(warnings(await whyStream('LEFT'))).not.toContain('consumer.missed');
  expect(warnings(await whyConsumer('LEFT'))).toContain('consumer.missed');
});

test.concurrent('after a reset, a work queue does not count what was acked as gone unread', async () => {
  await ackAll(await make('RESET', { retention: 'workqueue' }, {}, 5), 4);
  await lab.core.call('consumer.reset', { stream: 'RESET', name: 'w', to: { at: 'first' } });
  await ackAll(await lab.js.consumers.get('RESET', 'w'), 1);

  const verdict = await whyStream('RESET');

  expect(said(verdict)).not.toContain('went without a delivery');
  expect(row(verdict, 'Consumer w')).toContain('gone unread: unknown since its reset');
});

test.concurrent('the finding of an audit is not repeated in the diagnosis, and has its severity', async () => {
  await lab.manager.streams.add({ name: 'HELD', subjects: ['held'] });
  const push = { deliver_subject: 'push.held', max_ack_pending: 20, ack_wait: nanos(600_000) };
  await lab.manager.consumers.add('HELD', { durable_name: 'w', ack_policy: 'explicit', ...push });
  for (let sent = 0; sent < 30; sent += 1) await lab.js.publish('held');
  await lab.connection.subscribe('push.held', { max: 20, callback: () => undefined }).closed;

  const audited = await until(
    'the audit has a finding',
    async () =>
      (await lab.core.call('health.audit', null)).findings.find(
        ({ about }) => 'stream' in about && about.stream === 'HELD',
      ),
    { withinMs: 40_000 },
  );
  const verdict = await lab.core.call('diagnosis.asset', {
    kind: 'consumer',
    stream: 'HELD',
    consumer: 'w',
    watchMs: 300,
  });

  expect(audited.code).toBe('OPT_SYS_003');
  expect(verdict.findings).toMatchObject([
    { code: 'consumer.nobody-listens', severity: audited.severity, cause: audited.cause },
  ]);
});

test.concurrent('the keys of a bucket are counted again if it changes while Jetlab watches', async () => {
  const kv = await new Kvm(lab.js).create('changing');
  await kv.put('a', '1');
  const counted = lab.connection.subscribe('$JS.API.CONSUMER.DELETE.KV_changing.*', {
    max: 1,
    callback: () => undefined,
  });
  await lab.connection.flush();

  const asking = lab.core.call('diagnosis.asset', { kind: 'stream', stream: 'changing', watchMs: 3_000 });
  await counted.closed;
  await kv.put('b', '2');
  const verdict = await asking;

  expect(row(verdict, 'Stored')).toMatch(/^2,/);
  expect(row(verdict, 'Keys')).toMatch(/^2 with a value/);
});

test.concurrent('a work queue and its consumer name the stream that copies from it, and do not vouch for that copy', async () => {
  await make('QUEUE', { retention: 'workqueue' }, { filter_subject: 'QUEUE.a' }, 0);
  await lab.manager.streams.add({ name: 'ARCHIVE', sources: [{ name: 'QUEUE', filter_subject: 'QUEUE.b' }] });

  for (const { facts, checks } of [await whyStream('QUEUE'), await whyConsumer('QUEUE')]) {
    expect(facts).toContainEqual({ label: 'Copied by', value: 'ARCHIVE' });
    expect(JSON.stringify(checks)).toContain('Whether copying to ARCHIVE works');
  }
});

test.concurrent('a purged mirror is said to lack its messages', async () => {
  await make('ORIGIN', {}, {}, 10);
  await lab.manager.streams.add({ name: 'COPY', mirror: { name: 'ORIGIN' } });
  await until('it has copied', async () => (await lab.manager.streams.info('COPY')).state.messages === 10);
  expect(said(await whyStream('COPY'))).not.toContain('has no message');

  await lab.manager.streams.purge('COPY');

  expect(said(await whyStream('COPY'))).toContain('past 10 sequences of its origin for which it has no message');
});

test('a stream that a wipe has emptied is not said to have perhaps stored nothing', async () => {
  await make('WIPED', { placement: on('n3') }, {}, 1);
  await lab.core.call('node.kill', { node: 'n3' });
  await lab.core.call('node.wipe', { node: 'n3', confirm: 'n3' });
  await lab.core.call('node.start', { node: 'n3' });
  await until('it answers again', () => lab.polling.manager.streams.info('WIPED'));

  const verdict = await whyStream('WIPED');

  expect(warnings(verdict)).toContain('stream.wiped');
  expect(said(verdict)).not.toContain('stored none yet');
});

test.concurrent('a standby is no warning while the pinned client works on a message', async () => {
  const pinning = { priority_groups: ['g'], priority_policy: 'pinned_client' as const, priority_timeout: 600e9 };
  const worker = await make('STANDBY', {}, { ...pinning, ack_wait: 600e9 }, 3);
  for await (const message of await worker.fetch({ max_messages: 1, group: 'g' })) message.working();
  const standby = await (await lab.js.consumers.get('STANDBY', 'w')).consume({ group: 'g', callback: () => undefined });
  await until('the standby waits', async () => (await worker.info()).num_waiting > 0);

  const verdict = await whyConsumer('STANDBY').finally(() => standby.stop());

  expect(verdict.findings.map(({ code }) => code)).toContain('consumer.pinned');
  expect(warnings(verdict)).toEqual([]);
});

test.concurrent.each(['all', 'new', 'last'] as const)(
  'the audit offers a reset only where the server allows it: %s',
  async (policy) => {
    const stream = `GIVEN_${policy}`;
    await lab.manager.streams.add({ name: stream, subjects: [stream], retention: 'interest' });
    await lab.manager.consumers.add(stream, {
      durable_name: 'w',
      ack_policy: 'explicit',
      deliver_policy: policy,
      max_deliver: 2,
    });
    await lab.js.publish(stream);
    const work = await (await lab.js.consumers.get(stream, 'w')).consume({ callback: (message) => message.nak() });

    const { ways } = await until('the audit has the finding', async () => {
      const { findings } = await lab.core.call('health.audit', null);
      return findings.find(({ code, cause }) => code === 'JETLAB_CONSUMER_GIVEN_UP' && cause.includes(stream));
    });

    await work.close();
    expect(JSON.stringify(ways).includes('consumer reset')).toBe(policy === 'all');
  },
);
