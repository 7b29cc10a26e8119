import { jetstream, jetstreamManager, type JsMsg } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { headers, nanos } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { Asset } from '../../model/asset.ts';
import { ackAll, commands, on, row, said, troubleLab, warnings } from '../testing/trouble-lab.ts';

/* Reproduces problems with streams that users have reported, and checks Jetlab's diagnosis of each. */
const { lab, make, whyStream, whyConsumer } = troubleLab({ callLog: false });

test('a bucket whose source has no transform says that no client finds its keys', async () => {
  await lab.manager.streams.add({ name: 'KV_origin', subjects: ['$KV.origin.>'] });
  await lab.manager.streams.add({ name: 'KV_copy', subjects: ['$KV.copy.>'], sources: [{ name: 'KV_origin' }] });

  expect(warnings(await whyStream('copy'))).toContain('bucket.foreign-subjects');
});

test('a bucket has the keys that its transforms lead to its own subjects, and names the others', async () => {
  const kvm = new Kvm(lab.js);
  await (await kvm.create('prices')).put('tea', '3');
  const from = (dest: string) => ({ name: 'KV_prices', subject_transforms: [{ src: '$KV.prices.>', dest }] });
  const copies = {
    renamed: { mirror: from('$KV.renamed.>') },
    astray: { mirror: from('prices.>') },
    sourced: { subjects: ['$KV.sourced.>'], sources: [from('prices.>')] },
  };
  for (const [name, config] of Object.entries(copies)) {
    await lab.manager.streams.add({ name: `KV_${name}`, max_msgs_per_subject: 1, ...config });
    await until('it has copied', async () => (await lab.manager.streams.info(`KV_${name}`)).state.messages === 1);
  }

  for (const name of Object.keys(copies)) {
    const isFound = (await (await kvm.open(name)).get('tea')) !== null;
    const verdict = await whyStream(name);

    expect(isFound).toBe(name === 'renamed');
    expect(row(verdict, 'Keys')).toBe(`${Number(isFound)} with a value, 0 marked as deleted`);
    expect(warnings(verdict)).toEqual(isFound ? [] : ['bucket.foreign-subjects']);
  }
});

test('a bucket counts the keys that an update has left without a TTL', async () => {
  const bucket = await new Kvm(lab.js).create('leases', { markerTTL: 60_000, placement: on('n1') });
  await bucket.create('kept', 'x', '1h');
  await bucket.update('renewed', 'y', await bucket.create('renewed', 'x', '1h'));

  const { findings } = await whyStream('leases');

  expect(findings.map(({ cause }) => cause).join()).toContain('1 key has none');
});

test('a stream on *.* is told that it stores inboxes, and is not offered acks that the server refuses', async () => {
  await using own = await TestCore.ready({ elections: 'quick' });
  await (
    await jetstreamManager(await own.connect(['n1']))
  ).streams.add({ name: 'STAR', subjects: ['*.*'], no_ack: true });

  const verdict = await own.call('diagnosis.asset', { kind: 'stream', stream: 'STAR', watchMs: 300 });

  expect(warnings(verdict)).toEqual(['stream.captures-inboxes']);
  expect(said(verdict)).toContain('sends no acks');
  expect(verdict.findings.flatMap(({ ways }) => ways.flatMap(({ command }) => command ?? []))).toEqual([]);
});

test('an object store counts the markers of deleted objects', async () => {
  const files = await new Objm(lab.js).create('files', { placement: on('n1') });
  for (const name of ['a', 'b', 'c', 'd']) await files.putBlob({ name }, new Uint8Array(10));
  for (const name of ['a', 'b', 'c']) await files.delete(name);

  const verdict = await whyStream('files');

  expect(row(verdict, 'Objects')).toBe('1 with 10 B, 3 marked as deleted');
  expect(verdict.findings.map(({ code }) => code)).toContain('bucket.object-markers');
});

test('a stream names the limit of its account, against which each replica counts', async () => {
  await using limited = await TestCore.ready({ elections: 'quick' });
  await limited.call('limits.write', { values: { max_storage: 1_000_000 }, origin: { from: 'hand' } });
  const connection = await limited.connect(['n1']);
  await (await jetstreamManager(connection)).streams.add({ name: 'BIG', subjects: ['big'], num_replicas: 3 });
  await (await jetstreamManager(connection)).streams.add({ name: 'OTHER', subjects: ['other'] });
  await jetstream(connection).publish('other', 'x');
  const isRefused = () =>
    jetstream(connection)
      .publish('big', new Uint8Array(50_000))
      .then(
        () => false,
        (error: Error) => error.message.includes('resource limits exceeded'),
      );
  await until('the account is full', isRefused);

  // Repeat the diagnosis until the server that answers knows the account's storage usage. Servers exchange that figure
  // with a delay.
  const full = await until('the diagnosis sees the usage', async () => {
    const { findings } = await limited.call('diagnosis.asset', { kind: 'stream', stream: 'BIG', watchMs: 300 });
    return findings.find(({ code }) => code === 'stream.account-full');
  });

  expect(full.evidence[0]?.value).toContain('counts 3 times');
  expect(full.evidence[1]?.value).toMatch(/^OTHER \d+ B$/);
});

test('max_bytes is raised only as far as the account can reserve', async () => {
  await using limited = await TestCore.ready({ elections: 'quick' });
  await limited.call('limits.write', { values: { max_storage: 70_000 }, origin: { from: 'hand' } });
  const connection = await limited.connect(['n1']);
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'OTHER', max_bytes: 10_000, num_replicas: 3 });
  await manager.streams.add({ name: 'SMALL', subjects: ['small'], max_bytes: 25_000, discard: 'new' });
  await jetstream(connection).publish('small', new Uint8Array(20_000));
  const ask = (size: number) => limited.call('diagnosis.publish', { subject: 'small', size });

  expect(commands(await ask(10_000))).toContain('jetlab stream edit SMALL max_bytes=40000');
  await expect(manager.streams.update('SMALL', { max_bytes: 40_001 })).rejects.toThrow('insufficient');
  await manager.streams.update('SMALL', { max_bytes: 40_000 });
  expect(commands(await ask(30_000)).join()).not.toContain('max_bytes');
});

test('a stream that was emptied is no longer near its limit', async () => {
  await make('ROOMY', { discard: 'new', max_msgs: 5 }, {}, 5);
  await until('the check finds it', async () => warnings(await whyStream('ROOMY')).includes('JETSTREAM_003'));

  await lab.manager.streams.purge('ROOMY');

  expect(warnings(await whyStream('ROOMY'))).not.toContain('JETSTREAM_003');
});

test('a stream with room for a small message is not said to refuse each one', async () => {
  await make('TIGHT', { discard: 'new', max_bytes: 1_000 }, {}, 0);
  await lab.js.publish('TIGHT.a', 'x'.repeat(700));

  const { outcome, findings } = await lab.core.call('diagnosis.publish', { subject: 'TIGHT.a', size: null });

  expect(outcome).toMatchObject({ at: 'refused', unless: [expect.stringContaining('smaller')] });
  expect(findings[0]?.effect).toContain('A publish that needs more than the 263 B that are left is refused (10077).');
  await lab.js.publish('TIGHT.a', 'small');
});

test('the audit does not put the repetitions of acked messages on the open one', async () => {
  const consumer = await make('TWICE', {}, {}, 10);
  const first: JsMsg[] = [];
  for await (const message of await consumer.fetch({ max_messages: 10 })) first.push(message);
  for (const message of first) message.nak();
  for await (const message of await consumer.fetch({ max_messages: 10 })) if (message.seq < 10) await message.ackAck();

  const finding = await until('the audit finds it', async () =>
    (await lab.core.call('health.audit', null)).findings.find(
      ({ code, cause }) => code === 'JETLAB_CONSUMER_DELIVERIES' && cause.includes('TWICE'),
    ),
  );

  expect(finding.cause).toBe('At least 10 of 20 deliveries of TWICE/w repeated a message.');
});

test('after a dead node and its wipe, streams say what it took with it', async () => {
  await lab.manager.streams.add({ name: 'ORDERS', subjects: ['orders'], num_replicas: 3 });
  const consumer = await until('a consumer is not on n1', async () => {
    const { name, cluster } = await lab.manager.consumers.add('ORDERS', {
      ack_policy: 'explicit',
      num_replicas: 1,
      inactive_threshold: nanos(600_000),
    });
    return cluster?.leader === 'n3' ? name : null;
  });
  const images = await new Objm(lab.js).create('images', { placement: on('n3') });
  await images.putBlob({ name: 'a.png' }, new Uint8Array(2_000));

  await lab.core.call('node.kill', { node: 'n3' });
  await until('ORDERS stores again', () => jetstream(lab.connection, { timeout: 1_000 }).publish('orders'));
  const orders = await until('its consumers are listed', async () => {
    const verdict = await whyStream('ORDERS');
    return row(verdict, `Consumer ${consumer}`) === undefined ? null : verdict;
  });

  expect(row(orders, `Consumer ${consumer}`)).toBe('does not answer');
  expect(warnings(orders)).toContain('stream.consumer-silent');
  expect(said(orders)).toMatch(/Whether (it delivers|they deliver) is unknown/);
  expect(orders.findings.map(({ cause }) => cause).join()).toContain('n3');
  expect(warnings(orders)).not.toContain('stream.no-leader');

  await lab.core.call('node.wipe', { node: 'n3', confirm: 'n3' });
  await lab.core.call('node.start', { node: 'n3' });
  await until('the bucket answers again', () => lab.polling.manager.streams.info('OBJ_images'));

  expect(warnings(await whyStream('images'))).toContain('stream.wiped');
});

test('a limit is not blamed for acked work, and not ruled out after a large message', async () => {
  const consumer = await make('WORKED', { retention: 'workqueue', discard: 'new', max_msgs_per_subject: 2 }, {}, 2);
  await ackAll(consumer, 2);
  await lab.js.publish('WORKED.b');
  await ackAll(consumer, 1);
  await make('LARGE', { max_bytes: 1_000 }, {}, 0);
  for (const size of [850, 150]) await lab.js.publish('LARGE.a', 'x'.repeat(size));

  expect(warnings(await whyStream('WORKED'))).toEqual([]);
  expect(row(await whyStream('LARGE'), 'Gone')).toContain('by max_bytes');
});

test('a full stream still takes a message that replaces another', async () => {
  await make('LATEST', { discard: 'new', max_bytes: 70, max_msgs_per_subject: 1 }, {}, 2);

  expect(said(await whyStream('LATEST'))).toContain('can still fit');
});

test('a node that is cut off is not called down, and nobody is told to start it', async () => {
  await using own = await TestCore.ready({ elections: 'quick' });
  await own.call('stream.create', { name: 'SPLIT', subjects: ['split'], num_replicas: 3 });
  const { title } = await own.call('fault.inject', {
    recipe: { kind: 'split', groups: [[{ by: 'node', node: 'n3' }]], how: 'cut' },
  });

  const about = (asset: Asset) =>
    until(
      `the answer about the ${asset.kind} names a fault`,
      async () => {
        const offered = commands(await own.call('diagnosis.asset', { ...asset, watchMs: 300 }));
        return offered.join().includes('fault clear') && offered.join();
      },
      { withinMs: 40_000 },
    );

  expect(await about({ kind: 'stream', stream: 'SPLIT' })).not.toContain('start');
  expect(await about({ kind: 'node', node: 'n3' })).not.toContain('start');
  const { facts } = await own.call('diagnosis.asset', { kind: 'node', node: 'n1' });
  expect(facts[0]?.value).toContain(title);
});

test('the way out for a memory stream on a node that is cut off or paused keeps its messages', async () => {
  await using own = await TestCore.ready({ elections: 'quick' });
  await own.call('stream.create', { name: 'MEM', subjects: ['mem'], storage: 'memory', placement: on('n3') });
  const offers = (part: string) =>
    until(
      `the way out is ${part}`,
      async () => {
        const verdict = await own.call('diagnosis.asset', { kind: 'stream', stream: 'MEM', watchMs: 300 });
        return String(commands(verdict)[0]) === `jetlab ${part}` && JSON.stringify(verdict.findings);
      },
      { withinMs: 40_000 },
    );
  const { id } = await own.call('fault.inject', {
    recipe: { kind: 'split', groups: [[{ by: 'node', node: 'n3' }]], how: 'cut' },
  });

  expect(await offers(`fault clear ${id}`)).not.toMatch(/start |takes no messages/i);

  await own.call('fault.clear', { id });
  await own.call('node.pause', { node: 'n3' });

  expect(await offers('resume n3')).not.toContain('start n3');
});

test('a stream names the subjects on which it refuses messages, and the id of its only message', async () => {
  await make('SLOTS', { discard: 'new', max_msgs_per_subject: 1, discard_new_per_subject: true }, {}, 0);
  await lab.js.publish('SLOTS.a', 'x', { msgID: 'constant' });

  const verdict = await whyStream('SLOTS');

  expect(said(verdict)).toContain('1 subject of SLOTS is at max_msgs_per_subject 1: SLOTS.a.');
  expect(JSON.stringify(verdict.facts)).toContain('the last is constant');
});

test('a waiting schedule is named for its stream, its message and the consumer of its target', async () => {
  await make('LATER', { allow_msg_schedules: true }, { filter_subject: 'LATER.due' }, 0);
  await lab.js.publish('LATER.plan', 'x', { schedule: { specification: '@every 1h', target: 'LATER.due' } });

  const text = await until('the schedule is read in time', async () => {
    const found = said(await whyConsumer('LATER'));
    return found.includes('has 1 schedule') && found;
  });

  expect(text).not.toContain('none matches');
  expect((await whyStream('LATER')).facts).toContainEqual({
    label: 'Schedules',
    value: 'LATER.plan (@every 1h, to LATER.due)',
  });
  expect((await lab.core.call('diagnosis.message', { stream: 'LATER', seq: 1 })).keeps[0]).toContain('@every 1h');
  const second = Object.entries({ 'Nats-Schedule': '@every 2h', 'Nats-Schedule-Target': 'LATER.due' });
  expect(said(await lab.core.call('diagnosis.publish', { subject: 'LATER.plan', size: 1, headers: second }))).toContain(
    'this one replaces it',
  );
});

test('the consumer of its target learns that an interest stream can have dropped a schedule', async () => {
  await make('UNKEPT', { allow_msg_schedules: true, retention: 'interest' }, { filter_subject: 'UNKEPT.due' }, 0);
  await lab.js.publish('UNKEPT.plan', 'x', { schedule: { specification: '@every 1h', target: 'UNKEPT.due' } });

  expect(said(await whyConsumer('UNKEPT'))).toContain('Its interest retention can remove one before it fires.');
});

test('the marker of a deleted key is named as one, and a value is not', async () => {
  const bucket = await new Kvm(lab.js).create('marked', { history: 2, placement: on('n1') });
  await bucket.put('key', 'x');
  await bucket.delete('key');
  const kind = async (seq: number) => (await lab.core.call('diagnosis.message', { stream: 'KV_marked', seq })).keeps[0];

  expect(await kind(1)).not.toContain('marker');
  expect(await kind(2)).toBe('It is a delete marker (KV-Operation: DEL).');
});

test('a link to a deleted object is found until the object is back', async () => {
  const store = await new Objm(lab.js).create('linked', { placement: on('n1') });
  const put = () => store.putBlob({ name: 'v1' }, new Uint8Array(3));
  await store.link('latest', await put());
  await store.delete('v1');
  expect(said(await whyStream('OBJ_linked'))).toContain('has a link to an object that it no longer has');

  await put();
  expect(await store.getBlob('latest')).toHaveLength(3);
  expect(said(await whyStream('OBJ_linked'))).not.toContain('has a link');
});

test('a schedule is said to delete the plain messages on its subject, and does', async () => {
  await make('ROLLS', { allow_msg_schedules: true }, {}, 3);
  const schedule = Object.entries({ 'Nats-Schedule': '@every 1h', 'Nats-Schedule-Target': 'ROLLS.due' });

  const verdict = await lab.core.call('diagnosis.publish', { subject: 'ROLLS.a', size: 1, headers: schedule });
  await lab.js.publish('ROLLS.a', 'x', { schedule: { specification: '@every 1h', target: 'ROLLS.due' } });

  expect(verdict.outcome).toMatchObject({ deletes: 'Nats-Schedule' });
  expect(said(verdict)).toContain('deletes the 3 messages');
  await until('they are gone', async () => (await lab.manager.streams.info('ROLLS')).state.messages === 1);
});

test('the consumer of a work queue is told of jobs on a misspelt subject, also after it has done some', async () => {
  const consumer = await make('SLIPS', { retention: 'workqueue' }, { filter_subject: 'SLIPS.created' }, 0);
  for (const subject of ['SLIPS.created', 'SLIPS.craeted']) await lab.js.publish(subject, 'x');
  await (await consumer.next())?.ackAck();
  await until('the job is gone', async () => (await lab.manager.streams.info('SLIPS')).state.messages === 1);

  expect(said(await whyConsumer('SLIPS'))).toContain('The stream has SLIPS.craeted');
});

test('the snapshot before a lowered limit is among the recent changes', async () => {
  await make('LOWERED', {}, {}, 5);
  const { config, revision } = await lab.core.call('stream.get', { name: 'LOWERED' });
  const { snapshot } = await lab.core.call('stream.update', { config: { ...config, max_msgs: 1 }, revision });

  expect(JSON.stringify((await whyStream('LOWERED')).facts)).toContain(`snapshot ${snapshot} with 5 messages`);
});

test('a rollup that no consumer wants is said to delete the other messages, and does', async () => {
  await make('UNWANTED', { retention: 'interest', allow_rollup_hdrs: true }, { filter_subject: 'UNWANTED.a' }, 3);
  const rollup = headers();
  rollup.set('Nats-Rollup', 'all');

  const verdict = await lab.core.call('diagnosis.publish', {
    subject: 'UNWANTED.b',
    size: 1,
    headers: [['Nats-Rollup', 'all']],
  });
  await lab.js.publish('UNWANTED.b', 'x', { headers: rollup });

  expect(said(verdict)).toContain('deletes the 3 messages');
  await until('they are gone', async () => (await lab.manager.streams.info('UNWANTED')).state.messages === 0);
});

test.each(['KV_EVENTS', 'OBJ_EVENTS'])('the stream %s is not taken for a bucket by its name', async (stream) => {
  await make(stream, { max_msgs: 2 }, {}, 5);

  const verdict = await whyStream(stream);

  expect(JSON.stringify(verdict)).not.toMatch(/The bucket|marked as deleted/);
  expect(warnings(verdict)).toContain('consumer.missed');
});
