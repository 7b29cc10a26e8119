import {
  jetstream,
  jetstreamManager,
  type Consumer,
  type ConsumerConfig,
  type JsMsg,
  type StreamConfig,
} from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { nanos } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { Verdict } from '#features/diagnosis/model/finding.ts';

/* Reproduces problems that users have reported, with the official client, and checks Jetlab's diagnosis of each. */
const lab = forAllTests(async () => {
  const core = await TestCore.ready({ elections: 'quick' });
  const connection = await core.connect(['n1']);
  const manager = await jetstreamManager(connection, { timeout: 20_000 });
  const js = jetstream(connection, { timeout: 20_000 });
  return { core, connection, manager, js, [Symbol.asyncDispose]: () => core[Symbol.asyncDispose]() };
});

/** Creates a stream on n1 with the consumer `w`, and publishes to it. */
async function make(name: string, stream: Partial<StreamConfig>, consumer: Partial<ConsumerConfig>, messages: number) {
  await lab.manager.streams.add({ name, subjects: [`${name}.*`], placement: on('n1'), ...stream });
  await lab.manager.consumers.add(name, { durable_name: 'w', ack_policy: 'explicit', ...consumer });
  for (let i = 0; i < messages; i += 1) await lab.js.publish(`${name}.a`, 'x');
  return lab.js.consumers.get(name, 'w');
}

const on = (node: string) => ({ cluster: '', tags: [`node:${node}`] });
const whyStream = (stream: string) => lab.core.call('doctor.thing', { kind: 'stream', stream, watchMs: 300 });
const whyConsumer = (stream: string, consumer = 'w') =>
  lab.core.call('doctor.consumer', { stream, consumer, watchMs: 300 });
const ackAll = async (consumer: Consumer, count: number) => {
  for await (const message of await consumer.fetch({ max_messages: count })) await message.ackAck();
};
const commands = ({ findings }: Verdict) =>
  findings.flatMap(({ ways }) => ways.flatMap(({ command }) => command ?? []));
const warnings = ({ findings }: Verdict) =>
  findings.filter(({ severity }) => severity !== 'info').map(({ code }) => code);
const row = ({ balance }: Verdict, label: string) => balance.find((figure) => figure.label === label)?.value;

test('one message that was delivered again and again is shown, also after its ack', async () => {
  const consumer = await make('QUICK', {}, { ack_wait: nanos(20) }, 1);
  const copies: JsMsg[] = [];
  for await (const message of await consumer.fetch({ max_messages: 12 })) copies.push(message);
  await copies[0]?.ackAck();

  const verdict = await whyConsumer('QUICK');

  expect(row(verdict, 'Repeated')).toBe('at least 11 of these deliveries, so at most 1 different message');
  expect(warnings(verdict)).toEqual(['consumer.repeats']);
  expect(verdict.facts[0]?.value).toContain('ack_wait 20 ms');
});

test('messages that a limit for each subject removed unread are a loss', async () => {
  await make('CMDS', { discard: 'new', max_msgs_per_subject: 2 }, {}, 5);

  const [stream, consumer] = await Promise.all([whyStream('CMDS'), whyConsumer('CMDS')]);

  expect(row(stream, 'Gone')).toMatch(/^3, by max_msgs_per_subject 2/);
  expect(warnings(stream)).toEqual(expect.arrayContaining(['stream.rolls', 'stream.unread']));
  expect(row(consumer, 'Gone unread')).toMatch(/^at least 3/);
  expect(warnings(consumer)).toContain('consumer.missed');
});

test('ack_policy all with two workers is a warning', async () => {
  const consumer = await make('PAY', {}, { ack_policy: 'all' }, 0);
  const workers = await Promise.all([1, 2].map(() => consumer.consume({ callback: (message) => message.ack() })));
  await until('both wait', async () => (await consumer.info()).num_waiting === 2);

  const verdict = await whyConsumer('PAY');

  for (const worker of workers) worker.stop();
  expect(warnings(verdict)).toEqual(['consumer.acks-all']);
});

test('an interest stream names the consumer that gave a message up', async () => {
  const consumer = await make('KEPT', { retention: 'interest' }, { max_deliver: 2 }, 1);
  const worker = await consumer.consume({ callback: (message) => message.nak() });
  await until('it is given up', async () => {
    const { delivered, num_ack_pending: open } = await consumer.info();
    return delivered.consumer_seq === 2 && open === 0;
  });
  worker.stop();

  expect((await whyStream('KEPT')).findings[0]?.cause).toBe('w gave up 1 message after max_deliver.');
});

test('a filter outside the stream gets no command that would widen it', async () => {
  await make('TICKETS', {}, { filter_subject: 'help.TICKETS.closed' }, 1);

  const [first] = (await whyConsumer('TICKETS')).findings;

  expect(first?.code).toBe('consumer.matches-nothing');
  expect(first?.ways.flatMap(({ command }) => command ?? [])).toEqual([]);
});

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
    expect(row(verdict, 'Keys')).toBe(`${Number(isFound)} with a value, 0 deleted`);
    expect(warnings(verdict)).toEqual(isFound ? [] : ['bucket.foreign-subjects']);
  }
});

test('an ack_wait in the wrong unit is raised to the default, and repetitions are seen to have ended', async () => {
  const consumer = await make('HASTY', {}, { ack_wait: nanos(20) }, 1);
  const copies: JsMsg[] = [];
  const worker = await consumer.consume({ callback: (message) => void copies.push(message) });
  await until('it has repeated the message', () => copies.length > 12);

  const during = await whyConsumer('HASTY');
  await copies[0]?.ackAck();
  await worker.close();
  const after = await whyConsumer('HASTY');

  expect(JSON.stringify(commands(during))).toContain('ack_wait=30s');
  expect(after.findings[0]?.evidence[0]).toEqual({
    label: expect.stringMatching(/^Repeated in/),
    value: 'the counters show none',
  });
});

test('the row of a consumer that keeps up is as new as that of its stream', async () => {
  const worker = await (await make('LIVE', {}, {}, 0)).consume({ callback: (message) => message.ack() });
  let isOver = false;
  const publish = async () => {
    while (!isOver) await lab.js.publish('LIVE.a');
  };
  const publishing = publish();

  const verdict = await whyStream('LIVE');

  isOver = true;
  await publishing.finally(() => worker.stop());
  const [came = NaN, deliveries = 0, , waiting = 0] = [
    row(verdict, 'Came in'),
    ...String(row(verdict, 'Consumer w')).split(', '),
  ].map((text) => Number.parseInt(String(text).replaceAll(',', '')));
  expect(deliveries + waiting).toBeGreaterThanOrEqual(came - 1);
  expect(verdict.facts[0]?.value).toContain('acks remove no message, and no limit is set');
});

test('a worker that takes one job at a time is not accused, and its ack wait counts from the delivery', async () => {
  const consumer = await make('SERIAL', {}, { max_ack_pending: 1, ack_wait: nanos(600_000) }, 20);
  for (let i = 0; i < 8; i += 1) {
    const askedAt = Date.now();
    const job = await consumer.next();
    const verdict = await whyConsumer('SERIAL');
    await job?.ackAck();

    const end = (verdict.next?.gets === 'nothing' && verdict.next.until) || Infinity;
    expect(warnings(verdict)).toEqual([]);
    expect(verdict.next?.gets).not.toBe('messages');
    expect(end).toBeGreaterThan(askedAt + 598_000);
  }
});

test('a bucket counts the keys that an update has left without a TTL', async () => {
  const bucket = await new Kvm(lab.js).create('leases', { markerTTL: 60_000, placement: on('n1') });
  await bucket.create('kept', 'x', '1h');
  await bucket.update('renewed', 'y', await bucket.create('renewed', 'x', '1h'));

  const { findings } = await whyStream('leases');

  expect(findings.map(({ cause }) => cause).join()).toContain('1 key has none');
});

test('messages that a limit deleted before their ack are not called acked, or terminated by a client', async () => {
  const consumer = await make('LAST', { max_msgs_per_subject: 1 }, {}, 1);
  await consumer.next();
  await lab.js.publish('LAST.a');

  const verdict = await until('the advisory has arrived', async () => {
    const now = await whyConsumer('LAST');
    return now.findings.some(({ code }) => code === 'consumer.deleted-unacked') ? now : null;
  });

  expect(row(verdict, 'Done')).toContain('or deleted');
  expect(JSON.stringify(verdict.facts)).not.toContain('terminated');
});

test('a stream on *.* is told that it stores inboxes, and is not offered acks that the server refuses', async () => {
  await using own = await TestCore.ready({ elections: 'quick' });
  await (
    await jetstreamManager(await own.connect(['n1']))
  ).streams.add({ name: 'STAR', subjects: ['*.*'], no_ack: true });

  const verdict = await own.call('doctor.thing', { kind: 'stream', stream: 'STAR', watchMs: 300 });

  expect(warnings(verdict)).toEqual(['stream.no-ack', 'stream.captures-inboxes']);
  expect(verdict.findings.flatMap(({ ways }) => ways.flatMap(({ command }) => command ?? []))).toEqual([]);
});

test('two push consumers with one deliver subject are named', async () => {
  await lab.manager.streams.add({ name: 'EVENTS', subjects: ['events'] });
  for (const name of ['w', 'two'])
    await lab.manager.consumers.add('EVENTS', {
      durable_name: name,
      ack_policy: 'explicit',
      deliver_subject: 'target',
    });

  expect(warnings(await whyConsumer('EVENTS'))).toContain('consumer.shared-deliver-subject');
});

test('an object store counts the markers of deleted objects', async () => {
  const files = await new Objm(lab.js).create('files', { placement: on('n1') });
  for (const name of ['a', 'b', 'c', 'd']) await files.putBlob({ name }, new Uint8Array(10));
  for (const name of ['a', 'b', 'c']) await files.delete(name);

  const verdict = await whyStream('files');

  expect(row(verdict, 'Objects')).toBe('1 with 10 B, 3 deleted');
  expect(verdict.findings.map(({ code }) => code)).toContain('bucket.object-markers');
});

test('a stream names the limit of its account, against which each replica counts', async () => {
  await using limited = await TestCore.ready({ elections: 'quick' });
  await limited.call('limits.write', { values: { max_storage: 1_000_000 }, origin: { from: 'hand' } });
  const connection = await limited.connect(['n1']);
  await (await jetstreamManager(connection)).streams.add({ name: 'BIG', subjects: ['big'], num_replicas: 3 });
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
    const { findings } = await limited.call('doctor.thing', { kind: 'stream', stream: 'BIG', watchMs: 300 });
    return findings.find(({ code }) => code === 'stream.account-full');
  });

  expect(full.evidence[0]?.value).toContain('counts 3 times');
});

test('a consumer that the cluster refused is not diagnosed as if it ran', async () => {
  await make('WORK', { retention: 'workqueue' }, {}, 1);
  const second = { durable_name: 'second', ack_policy: 'explicit', filter_subject: 'WORK.a' } as const;
  await expect(lab.manager.consumers.add('WORK', second)).rejects.toThrow('not unique');

  const [consumer, stream] = await Promise.all([whyConsumer('WORK', 'second'), whyStream('WORK')]);

  await lab.manager.consumers.delete('WORK', 'second').catch(() => undefined);
  // Accept both findings, because whether the cluster keeps the refused consumer depends on which node leads it.
  expect(warnings(consumer)).toEqual([expect.stringMatching(/^consumer\.(not-running|gone)$/)]);
  expect(row(stream, 'Consumer second') ?? 'does not answer').toBe('does not answer');
  expect(row(stream, 'Stored')).toMatch(/^1,/);
});

test('a stream that was emptied is no longer near its limit', async () => {
  await make('ROOMY', { discard: 'new', max_msgs: 5 }, {}, 5);
  await until('the check finds it', async () => warnings(await whyStream('ROOMY')).includes('JETSTREAM_003'));

  await lab.manager.streams.purge('ROOMY');

  expect(warnings(await whyStream('ROOMY'))).not.toContain('JETSTREAM_003');
});

test('a busy work queue is not said to keep messages that nobody counts', async () => {
  const consumer = await make('BUSY', { retention: 'workqueue' }, {}, 0);
  const worker = await consumer.consume({ callback: (message) => message.ack() });
  let isOver = false;
  const publish = async () => {
    while (!isOver) await lab.js.publish('BUSY.a');
  };
  const publishing = publish();

  const verdicts: Verdict[] = [];
  for (let i = 0; i < 12; i += 1) verdicts.push(await whyStream('BUSY'));

  isOver = true;
  await publishing.finally(() => worker.stop());
  expect(JSON.stringify(verdicts)).not.toContain('no consumer counts');
});

test('an interest stream counts the messages that no filter took', async () => {
  await ackAll(await make('PICKY', { retention: 'interest' }, { filter_subject: 'PICKY.a' }, 2), 2);
  await until('the acks have deleted them', async () => (await lab.manager.streams.info('PICKY')).state.messages === 0);
  expect((await whyStream('PICKY')).findings.map(({ code }) => code)).toEqual(['stream.fine']);

  for (let i = 0; i < 3; i += 1) await lab.js.publish('PICKY.b');

  expect((await whyStream('PICKY')).findings[0]?.cause).toMatch(/^At least 3 messages of PICKY went without/);
});

test('a stream with room for a small message is not said to refuse each one', async () => {
  await make('TIGHT', { discard: 'new', max_bytes: 1_000 }, {}, 0);
  await lab.js.publish('TIGHT.a', 'x'.repeat(700));

  const { outcome, findings } = await lab.core.call('doctor.publish', { subject: 'TIGHT.a', size: null });

  expect(outcome).toMatchObject({ at: 'refused', unless: [expect.stringContaining('smaller')] });
  expect(findings[0]?.effect).toBe('A publish that adds more than the 263 B that are left is refused (10077).');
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

  expect(finding.cause).toBe('At least 10 of the last 11 deliveries of TWICE/w repeated a message.');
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
  expect(orders.findings.map(({ cause }) => cause).join()).toContain('n3');
  expect(warnings(orders)).not.toContain('stream.no-leader');

  await lab.core.call('node.wipe', { node: 'n3', confirm: 'n3' });
  await lab.core.call('node.start', { node: 'n3' });
  await until('the bucket answers again', () => lab.manager.streams.info('OBJ_images'));

  expect(warnings(await whyStream('images'))).toContain('stream.wiped');
});

test('a message that is given up again after a reset counts once', async () => {
  const consumer = await make('RESET', { retention: 'workqueue' }, { max_deliver: 1, ack_wait: nanos(50) }, 3);
  const advisories = lab.connection.subscribe('$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.RESET.w');
  const worker = await consumer.consume({ callback: () => undefined });
  await until('three are given up', () => advisories.getReceived() === 3);
  await lab.connection.request('$JS.API.CONSUMER.RESET.RESET.w', JSON.stringify({ seq: 1 }));
  await until('they are given up again', () => advisories.getReceived() === 6);

  const verdict = await whyConsumer('RESET');

  worker.stop();
  expect(row(verdict, 'Done')).toContain('at least 3 messages given up');
});

test.for([
  ['COUNTED', { max_msgs: 4 }],
  ['SIZED', { max_bytes: 180 }],
] as const)('the consumer of the full stream %s says that publishers are refused', async ([name, limit]) => {
  const consumer = await make(name, { discard: 'new', ...limit }, {}, 3);
  expect(warnings(await whyConsumer(name))).not.toContain('stream.full');
  await lab.js.publish(`${name}.a`, 'x');
  await expect(lab.js.publish(`${name}.a`, 'x')).rejects.toThrow('maximum');
  await ackAll(consumer, 4);

  expect(warnings(await whyConsumer(name))).toEqual(['stream.full']);
  expect(warnings(await whyStream(name))).toEqual([expect.stringMatching(/^(stream.full|JETSTREAM_003)$/)]);
});

test('a stream names the consumer that delivers nothing, and the one whose backlog grows', async () => {
  const consumer = await make('BACKLOG', {}, {}, 5);
  expect((await whyStream('BACKLOG')).findings[0]?.cause).toMatch(
    /^w has delivered none of its 5 waiting messages in /,
  );
  let isOver = false;
  const work = async () => {
    while (!isOver) {
      await Promise.all([1, 2, 3].map(() => lab.js.publish('BACKLOG.a')));
      await (await consumer.next())?.ackAck();
    }
  };
  const working = work();

  const verdict = await whyStream('BACKLOG');

  isOver = true;
  await working;
  expect(verdict.findings.map(({ code }) => code)).toEqual(['stream.backlog-grows']);
});

test('a changed filter is not taken for repetitions', async () => {
  const consumer = await make('MOVED', {}, { filter_subject: 'MOVED.a' }, 10);
  await ackAll(consumer, 10);
  await lab.manager.consumers.update('MOVED', 'w', { filter_subject: 'MOVED.b' });
  await lab.js.publish('MOVED.b');
  await ackAll(consumer, 1);

  const verdict = await whyConsumer('MOVED');

  expect(row(verdict, 'Repeated')).toContain('unless its filter was changed');
  expect(warnings(verdict)).toEqual([]);
});

test('repetitions are not ruled out after a reset, or after the restart of a consumer in memory', async () => {
  const reset = await make('AGAIN', {}, {}, 5);
  const forgetful = await make('FORGETS', { placement: on('n3') }, { mem_storage: true }, 5);
  await Promise.all([ackAll(reset, 5), ackAll(forgetful, 5)]);
  expect(row(await whyConsumer('FORGETS'), 'Repeated')).toMatch(/^0 /);
  await lab.core.call('consumer.reset', { stream: 'AGAIN', name: 'w', to: { at: 'first' } });
  await lab.core.call('node.kill', { node: 'n3' });
  await lab.core.call('node.start', { node: 'n3' });
  await until('it has forgotten its acks', async () => (await forgetful.info()).num_pending === 5);
  await Promise.all([ackAll(reset, 5), ackAll(forgetful, 5)]);

  for (const stream of ['AGAIN', 'FORGETS']) {
    const verdict = await until('the timeline has the event', async () => {
      const now = await whyConsumer(stream);
      return now.findings.some(({ code }) => code === 'consumer.started-over') ? now : null;
    });
    expect(row(verdict, 'Repeated')).toMatch(/^unknown/);
    expect(verdict.excluded.join()).not.toContain('twice');
  }
});

test('messages that a mirror has filtered out are no loss of its consumer', async () => {
  await make('WHOLE', {}, {}, 0);
  const consumer = await make('PART', { subjects: [], mirror: { name: 'WHOLE', filter_subject: 'WHOLE.a' } }, {}, 0);
  for (const subject of ['b', 'a', 'b', 'a']) await lab.js.publish(`WHOLE.${subject}`);
  await ackAll(consumer, 2);

  const verdicts = await Promise.all([whyConsumer('PART'), whyStream('PART')]);

  expect(JSON.stringify(verdicts)).not.toContain('went without a delivery');
  expect(row(verdicts[0], 'Gone unread')).toMatch(/^unknown/);
});

test('a consumer gets no warning for what max_msgs removed before it was created', async () => {
  await make('ROLLED', { max_msgs: 2 }, {}, 5);
  expect(warnings(await whyConsumer('ROLLED'))).toContain('consumer.missed');
  await lab.manager.consumers.delete('ROLLED', 'w');
  await lab.manager.consumers.add('ROLLED', { durable_name: 'late', ack_policy: 'explicit' });
  await ackAll(await lab.js.consumers.get('ROLLED', 'late'), 2);
  await lab.js.publish('ROLLED.a');
  await ackAll(await lab.js.consumers.get('ROLLED', 'late'), 1);

  const verdicts = await Promise.all([whyConsumer('ROLLED', 'late'), whyStream('ROLLED')]);

  expect(verdicts.flatMap(warnings)).toEqual([]);
});

test.each([
  { name: 'REDONE', by: 'Jetlab', limits: { max_bytes: 1_000_000 } },
  { name: 'REDONE_UNSEEN', by: 'another client', limits: {} },
])('work that was acked before a reset by $by is no warning', async ({ name, by, limits }) => {
  const consumer = await make(name, { retention: 'workqueue', ...limits }, {}, 3);
  for await (const message of await consumer.fetch({ max_messages: 3 })) if (message.seq > 1) await message.ackAck();
  if (by === 'Jetlab') await lab.core.call('consumer.reset', { stream: name, name: 'w', to: { at: 'first' } });
  else await lab.connection.request(`$JS.API.CONSUMER.RESET.${name}.w`, JSON.stringify({ seq: 1 }));
  await ackAll(consumer, 1);
  await until('the queue is empty', async () => (await lab.manager.streams.info(name)).state.messages === 0);

  const [stream, own] = await Promise.all([whyStream(name), whyConsumer(name)]);

  expect([stream, own].flatMap(warnings)).toEqual([]);
  expect(stream.facts.some(({ value }) => value.includes('was reset'))).toBe(by === 'Jetlab');
});

test('messages that a source has left out are counted, or named as not checked', async () => {
  await make('HOLED', {}, {}, 5);
  await Promise.all([2, 3].map((seq) => lab.manager.streams.deleteMessage('HOLED', seq)));
  await make('GATHERED', { subjects: [], sources: [{ name: 'HOLED' }] }, {}, 0);
  await make('SIFTED', { subjects: [], sources: [{ name: 'HOLED', filter_subject: 'HOLED.a' }] }, {}, 0);
  for (const name of ['GATHERED', 'SIFTED']) await ackAll(await lab.js.consumers.get(name, 'w'), 3);

  const verdicts = await Promise.all([whyStream('GATHERED'), whyStream('SIFTED'), whyConsumer('GATHERED')]);

  expect(verdicts.map(({ checks }) => checks.find(({ code }) => code === 'stream.source-gaps'))).toMatchObject([
    { result: 'found', text: 'GATHERED is past at least 2 sequences of HOLED for which it has stored no message.' },
    { result: 'not-checked' },
    { result: 'not-checked' },
  ]);
  expect(JSON.stringify(verdicts[0].findings)).not.toContain('No cause found');
});

test('no limit is raised that the stream or its seal keeps in force', async () => {
  const consumer = await make('CAPPED', { consumer_limits: { max_ack_pending: 1 } }, {}, 3);
  await consumer.next();
  await ackAll(await make('SEALED', { max_msgs: 2 }, {}, 2), 2);
  await lab.manager.streams.update('SEALED', { sealed: true } as Partial<StreamConfig>);

  const verdicts = await Promise.all([whyConsumer('CAPPED'), whyConsumer('SEALED'), whyStream('SEALED')]);

  expect(verdicts[0].findings[0]?.ways.map(({ text }) => text).join()).toContain('consumer_limits');
  expect(verdicts.flatMap(commands).filter((command) => JSON.stringify(command).includes('edit'))).toEqual([]);
});

const said = ({ findings }: Verdict) => findings.map(({ cause, effect }) => `${cause} ${effect}`).join('\n');

test('messages that a wider filter has skipped are counted', async () => {
  const consumer = await make('WIDER', {}, { filter_subject: 'WIDER.b' }, 3);
  await lab.js.publish('WIDER.b');
  await ackAll(consumer, 1);
  expect(said(await whyConsumer('WIDER'))).toContain('No cause found');

  await lab.manager.consumers.update('WIDER', 'w', { filter_subject: 'WIDER.*' });

  expect(said(await whyConsumer('WIDER'))).toContain('past at least 3 stored messages');
});

test.each([
  ['limits', 3, 'past at least 2 stored messages'],
  ['workqueue', 1, 'unless the consumer was reset'],
] as const)('a reset by another client is named as a reason, with retention %s', async (retention, seq, text) => {
  const name = `RESET_${retention}`;
  await ackAll(await make(name, { retention }, {}, 4), 3);

  await lab.connection.request(`$JS.API.CONSUMER.RESET.${name}.w`, JSON.stringify({ seq }), { timeout: 20_000 });

  const verdict = await whyConsumer(name);
  expect(said(verdict)).toContain(text);
  expect(row(verdict, 'Delivered')).toBe('nothing since its counters began');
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

test('the answer about a stream counts the messages that a consumer with max_deliver 1 gave up', async () => {
  const consumer = await make('ONCE', {}, { max_deliver: 1, ack_wait: nanos(50) }, 2);
  const advisories = lab.connection.subscribe('$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.ONCE.w');
  const worker = await consumer.consume({ callback: (message) => void (message.seq > 2 && message.ack()) });
  await until('two are given up', () => advisories.getReceived() === 2);
  await lab.js.publish('ONCE.a', 'x');
  await until('the third is acked', async () => (await consumer.info()).ack_floor.stream_seq === 3);
  worker.stop();

  expect(row(await whyStream('ONCE'), 'Consumer w')).toContain('at least 2 messages given up');
});

test('following the advice to create a consumer of an interest stream again keeps the messages', async () => {
  await make('WANTED', { retention: 'interest' }, { deliver_policy: 'by_start_sequence', opt_start_seq: 100 }, 3);

  const ways = (await whyConsumer('WANTED')).findings.flatMap((finding) => finding.ways.map(({ text }) => text));
  await lab.manager.consumers.add('WANTED', { durable_name: 'new', ack_policy: 'explicit' });
  await lab.manager.consumers.delete('WANTED', 'w');

  expect(ways).toContainEqual(expect.stringContaining('Create the new one first'));
  expect((await lab.manager.streams.info('WANTED')).state.messages).toBe(3);
});

test('no filter is proposed that another consumer of the work queue has', async () => {
  await make('SLIP', { retention: 'workqueue' }, { filter_subject: 'SLIP.order' }, 0);
  await lab.manager.consumers.add('SLIP', { durable_name: 'o', ack_policy: 'explicit', filter_subject: 'SLIP.orders' });
  await lab.js.publish('SLIP.orders', 'x');

  const verdict = await whyConsumer('SLIP');

  expect(commands(verdict).join()).not.toContain('filter_subject');
  expect(JSON.stringify(verdict.findings)).toContain('a work queue allows only one');
});
