import { jetstreamManager, type ConsumerConfig } from '@nats-io/jetstream';
import { createInbox } from '@nats-io/transport-node';
import { expect, onTestFinished, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { ConfiguredServer, findTestBlock, until } from '#broker/testing/index.ts';
import { openWith } from '#features/connection/service/testing/open-with.ts';

const servers = forAllTests(async () => {
  const address = `127.0.0.1:${(await findTestBlock(['n1'])).nodes['n1']?.route}`;
  const hub = await ConfiguredServer.start(`leafnodes { listen: "${address}" }`, undefined, {
    jetstream: 'domain: hub',
  });
  const leaf = await ConfiguredServer.start(`leafnodes { remotes: [{ url: "nats://${address}" }] }`, undefined, {
    jetstream: 'domain: shop',
  });
  const opened = await openWith({
    hub: { url: `127.0.0.1:${hub.clientPort}`, jetstream_domain: 'hub' },
    shop: { url: `127.0.0.1:${leaf.clientPort}` },
    leaf: { url: `127.0.0.1:${leaf.clientPort}`, jetstream_domain: 'hub' },
  });
  const connection = await hub.connect();
  const manager = await jetstreamManager(connection, { timeout: 20_000 });
  await manager.streams.add({ name: 'JOBS', subjects: ['jobs'] });
  for (let sent = 0; sent < 10; sent += 1) await manager.jetstream().publish('jobs');
  await until('the leaf node reaches the hub', async () => jetstreamManager(await leaf.connect(), { domain: 'hub' }));
  return {
    core: opened.core,
    connection,
    atLeaf: await leaf.connect(),
    manager,
    async [Symbol.asyncDispose]() {
      for (const part of [opened, leaf, hub]) await part[Symbol.asyncDispose]();
    },
  };
});

/** Creates a consumer at the hub, and asks it for two messages again and again, with an inbox that nobody reads. */
async function pullFrom(name: string, config: Partial<ConsumerConfig>): Promise<void> {
  await servers.manager.consumers.add('JOBS', { durable_name: name, ack_policy: 'explicit', ...config });
  const pull = () =>
    servers.connection.publish(`$JS.API.CONSUMER.MSG.NEXT.JOBS.${name}`, '2', { reply: createInbox() });
  const timer = setInterval(pull, 50);
  onTestFinished(() => clearInterval(timer));
}

const why = (context: string, consumer: string) =>
  servers.core
    .hostFor('cli', `context/${context}`)
    .call('diagnosis.consumer', { stream: 'JOBS', consumer, watchMs: 1_000 });

test('from outside the domain, requests that Jetlab cannot hear are not checked', async () => {
  await pullFrom('refused', { max_batch: 1 });

  const [inside, outside] = await Promise.all([why('hub', 'refused'), why('leaf', 'refused')]);

  expect(inside.findings[0]?.code).toBe('consumer.pull-refused');
  expect(outside.checks).toContainEqual(
    expect.objectContaining({ code: 'consumer.pull-refused', result: 'not-checked' }),
  );
  expect(outside.findings[0]?.evidence[0]?.value).toContain('cannot hear its requests');
});

test('deliveries to an inbox without a subscriber are no progress, and no reason for a longer ack_wait', async () => {
  await pullFrom('unread', {});
  await until(
    'it repeats',
    async () => (await servers.manager.consumers.info('JOBS', 'unread')).delivered.consumer_seq > 10,
  );

  const { findings } = await why('hub', 'unread');

  expect(findings.map(({ code }) => code)).toEqual(['consumer.nobody-receives']);
});

test('no question closes the leaf node connection by reading a large message', async () => {
  const { manager, connection, atLeaf, core } = servers;
  await manager.streams.add({ name: 'IMG', subjects: ['img'], max_msgs: 9, allow_msg_schedules: true });
  await manager.consumers.add('IMG', { durable_name: 'w', ack_policy: 'explicit', filter_subject: 'img' });
  await manager.jetstream().publish('img', new Uint8Array(900_000));
  const { streams } = await jetstreamManager(atLeaf);
  await streams.add({ name: 'MIRROR', mirror: { name: 'IMG', domain: 'hub' } });
  await streams.add({ name: 'SOURCED', sources: [{ name: 'IMG', domain: 'hub' }] });
  const probes = connection.subscribe('probe', { callback: (_, message) => void message.respond() });
  await until('the leaf node reaches the hub', () => atLeaf.request('probe'));
  const [outside, inside] = [core.hostFor('cli', 'context/leaf'), core.hostFor('cli', 'context/shop')];
  const ofStream = (stream: string) => ({ kind: 'stream', stream, watchMs: 300 }) as const;

  for (const ask of [
    () => outside.call('diagnosis.asset', ofStream('IMG')),
    () => outside.call('diagnosis.consumer', { stream: 'IMG', consumer: 'w', watchMs: 500 }),
    () => outside.call('diagnosis.publish', { subject: 'img', size: 1, headers: [['Nats-Msg-Id', 'a']] }),
    () => outside.call('diagnosis.message', { stream: 'IMG', seq: 1 }).catch(() => null),
    () => inside.call('diagnosis.asset', ofStream('MIRROR')),
    () => inside.call('diagnosis.asset', ofStream('SOURCED')),
  ]) {
    const before = probes.getReceived();
    let sent = 0;
    const timer = setInterval(() => atLeaf.publish('probe', String((sent += 1))), 20);
    await ask().finally(() => clearInterval(timer));
    await atLeaf.request('probe');
    expect(probes.getReceived() - before, String(ask)).toBe(sent + 1);
  }
});

test('from outside the domain, small streams are read, and the size limit is not checked', async () => {
  const host = servers.core.hostFor('cli', 'context/leaf');

  expect((await host.call('diagnosis.message', { stream: 'JOBS', seq: 1 })).subject).toBe('jobs');
  expect((await host.call('diagnosis.publish', { subject: 'jobs', size: 1 })).checks).toContainEqual(
    expect.objectContaining({ code: 'publish.over-max-payload', result: 'not-checked' }),
  );
});

test('from outside the domain, a message of a large stream is explained without reading it', async () => {
  const { manager, core } = servers;
  await manager.streams.add({ name: 'EV', subjects: ['ev.>'], max_age: 3_600e9, max_msgs: 2_000 });
  await manager.consumers.add('EV', { durable_name: 'c', ack_policy: 'explicit' });
  await Promise.all(Array.from({ length: 1_000 }, () => manager.jetstream().publish('ev.a', 'x'.repeat(1_000))));
  const ask = (from: string, seq: number) =>
    core.hostFor('cli', `context/${from}`).call('diagnosis.message', { stream: 'EV', seq });

  const [inside, outside] = [await ask('hub', 5), await ask('leaf', 5)];

  expect(outside.isUnchecked).toBeUndefined();
  expect(outside).toMatchObject({
    subject: 'ev.a',
    keeps: [...inside.keeps, expect.stringContaining('Not checked: its time and headers')],
    ends: inside.ends.map(({ by, after }) => ({ by, after })),
  });
  await manager.streams.deleteMessage('EV', 7);
  for (const seq of [7, 1_001]) await expect(ask('leaf', seq)).rejects.toMatchObject({ code: 'message-not-found' });
});

test('the naks of a consumer are not counted for one of the same name in another domain', async () => {
  const atShop = await jetstreamManager(servers.atLeaf);
  for (const [at, manager] of [servers.manager, atShop].entries()) {
    await manager.streams.add({ name: 'TWIN', subjects: [`twin.${at}`] });
    await manager.consumers.add('TWIN', { durable_name: 'w', ack_policy: 'explicit' });
    await manager.jetstream().publish(`twin.${at}`);
  }
  await (await (await servers.manager.jetstream().consumers.get('TWIN', 'w')).next())?.ackAck();
  const worker = await atShop.jetstream().consumers.get('TWIN', 'w');
  const work = await worker.consume({ callback: (message) => (message.redelivered ? message.ack() : message.nak()) });
  const timer = setInterval(() => servers.atLeaf.publish('twin.1'), 50);
  onTestFinished(async () => {
    clearInterval(timer);
    await work.close();
  });
  const repeatsIn = async (context: string) => {
    const host = servers.core.hostFor('cli', `context/${context}`);
    const { findings } = await host.call('diagnosis.consumer', { stream: 'TWIN', consumer: 'w', watchMs: 1_000 });
    return findings.some(({ code }) => /repeats|late-acks/.test(code));
  };

  await until('the shop has the finding', () => repeatsIn('shop'));

  expect([await repeatsIn('hub'), await repeatsIn('leaf')]).toEqual([false, false]);
});
