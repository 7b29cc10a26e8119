import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { jetstream, jetstreamManager, type JetStreamApiError } from '@nats-io/jetstream';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Access } from '#broker/cluster/access/model/access.ts';
import { checkStreamLimits, type LimitedStream } from '#broker/cluster/limits/model/breaches.ts';
import type { Limits } from '#broker/cluster/limits/model/limits.ts';
import { until } from '#broker/testing/index.ts';
import { shapedLab } from '#core/testing/shaped-lab.ts';
import { TEST_ENTRIES, TestCore, testWorkspace } from '#core/testing/test-core.ts';
import { openWith } from '#features/connection/service/testing/open-with.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';

const MIB = 1024 ** 2;
const ACCOUNT: Limits = {
  max_bytes_required: true,
  max_streams: 2,
  max_consumers: 1,
  max_ack_pending: 100,
  max_storage: 30 * MIB,
  max_memory: 0,
  storage_max_stream_bytes: 8 * MIB,
  memory_max_stream_bytes: MIB,
};

const set = (lab: TestCore, values: Limits) => lab.call('limits.write', { values, origin: { from: 'hand' } });
const stream = (name: string, rest: object = {}) => ({ name, subjects: [name.toLowerCase()], ...rest });
const consumer = (name: string, rest: object = {}) => ({
  stream: 'A',
  config: { durable_name: name, ack_policy: 'explicit' as const, ...rest },
});

test('limits are set only if the lab fits them, explain each refusal, and survive a restart and operator mode', async () => {
  const folder = testWorkspace();
  {
    await using first = await TestCore.ready({ workspace: folder.path });
    await first.call('stream.create', stream('A', { num_replicas: 3 }));
    await first.call('consumer.create', consumer('one'));
    await jetstream(await first.connect()).publish('a', 'kept');

    const refused = set(first, ACCOUNT);
    await expect(refused).rejects.toMatchObject({ code: 'limits-conflict' });
    await expect(refused).rejects.toThrow(/A: The account requires max_bytes.*A > one: .*100, not 1,000/);
    expect(first.topic('limits.state', null).value.summary).toBeNull();

    const manager = await jetstreamManager(await first.connect());
    await manager.streams.update('A', { max_bytes: 4 * MIB });
    await manager.consumers.update('A', 'one', { max_ack_pending: 100 });
    const all = { ...ACCOUNT, max_payload: 8_192, sync_interval: 'always' as const };
    expect(await set(first, all)).toEqual({ how: 'restarted', remarks: [] });
  }

  await using lab = (await TestCore.ready({ workspace: folder.path })).alsoRemoving(folder.remove);
  const untilConsumerLeads = () =>
    until('the consumer answers', () => lab.call('consumer.get', { stream: 'A', name: 'one' }).catch(() => null));
  for (const mode of ['open', 'operator'] as const) {
    await untilConsumerLeads();
    await lab.call('access.write', Access.parse({ mode, encryption: 'none', accounts: [{ name: 'LAB' }] }));
    expect((await lab.call('site.account', null)).limits).toEqual(ACCOUNT);
    const [node] = lab.topic('lab.snapshot', null).value.nodes;
    const jsz = await (await fetch(`http://127.0.0.1:${node?.ports.monitor}/jsz`)).json();
    expect(jsz).toMatchObject({ config: { sync_always: true } });
    const held = await until('A has a leader', () => lab.call('stream.get', { name: 'A' }).catch(() => null));
    expect(held.state).toMatchObject({ messages: 1, consumers: 1 });

    await untilConsumerLeads();

    const refusal = (limit: string) => `The lab has the limit ${limit}, set by hand.`;
    const create = (rest: object) => lab.call('stream.create', stream('B', rest));
    await expect(create({})).rejects.toThrow(refusal('max_bytes_required'));
    await expect(create({ max_bytes: 9 * MIB })).rejects.toThrow(refusal('storage_max_stream_bytes 8 MiB'));
    await expect(create({ max_bytes: 7 * MIB, num_replicas: 3 })).rejects.toThrow(refusal('max_storage 30 MiB'));
    await expect(create({ max_bytes: 1_000, storage: 'memory' })).rejects.toThrow(refusal('max_memory 0 B'));
    await expect(lab.call('consumer.create', consumer('two'))).rejects.toThrow(refusal('max_consumers 1'));
    const load = lab.call('load.start', { stream: 'A', subjects: ['a'], rate: 1, size: 9_000 });
    await expect(load).rejects.toThrow(refusal('max_payload 8 KiB'));
    const verdict = await lab.call('diagnosis.publish', { subject: 'a', size: 9_000, headers: [] });
    expect(JSON.stringify(verdict)).toContain(refusal('max_payload 8 KiB'));
  }

  const text = await readFile(join(TEST_ENTRIES.catalogue, 'client-cut.yaml'), 'utf8');
  await expect(lab.call('listener.write', { mqtt: true })).rejects.toThrow('streams for MQTT without max_bytes');
  const status = lab.topic('experiment.status', null);
  await lab.call('experiment.start', { text });
  await until('the run has ended', () => status.value.at === 'run' && status.value.run.at === 'ended');
  expect(JSON.stringify(status.value)).toContain('The lab has the limit max_bytes_required, set by hand.');

  expect(await set(lab, { sync_interval: 'always' })).toEqual({ how: 'reloaded', remarks: [] });
  expect((await lab.call('site.account', null)).limits).toEqual({});
  await lab.call('stream.create', stream('B'));
});

test('the checks refuse exactly the streams that a cluster refuses', async () => {
  await using lab = await TestCore.ready();
  const manager = await jetstreamManager(await lab.connect());
  const sizes = fc.constantFrom(MIB, 2 * MIB, 3 * MIB, 6 * MIB);
  const limits = fc.record(
    {
      max_bytes_required: fc.constant(true as const),
      max_streams: fc.integer({ min: 1, max: 4 }),
      max_consumers: fc.constant(2),
      max_storage: sizes,
      max_memory: fc.oneof(sizes, fc.constant(0)),
      storage_max_stream_bytes: sizes,
      memory_max_stream_bytes: sizes,
    },
    { requiredKeys: [] },
  );
  const config = fc.record({
    storage: fc.constantFrom('file', 'memory'),
    num_replicas: fc.constantFrom(1, 1, 3),
    max_bytes: fc.oneof(sizes, sizes, fc.constant(-1)),
    max_consumers: fc.constantFrom(-1, -1, 2, 3),
  });

  for (const [values, configs] of await fc.sample(fc.tuple(limits, fc.array(config, { minLength: 5, maxLength: 5 })), {
    numRuns: 10,
  })) {
    await set(lab, values);
    const created: LimitedStream[] = [];
    for (const [at, fields] of configs.entries()) {
      const next = stream(`S${at}`, fields);
      const codes = checkStreamLimits(next, created, values).map(({ code }) => code);
      const code = await manager.streams.add(next).then(
        () => undefined,
        (error: JetStreamApiError) => error.code,
      );
      if (code === undefined) created.push(next);
      expect(codes.length === 0 ? [undefined] : codes, JSON.stringify({ values, created, next })).toContain(code);
    }
    for (const { name } of created) await manager.streams.delete(name);
  }
});

test('a single server keeps its streams under limits that are too large, or that were set on ephemeral storage', async () => {
  await using lab = await shapedLab(1);
  await lab.call('stream.create', stream('A'));
  await jetstream(await lab.connect()).publish('a', 'x'.repeat(100_000));
  await lab.call('lab.setPersistence', { persistence: 'ephemeral' });

  const { remarks } = await set(lab, {
    max_bytes_required: true,
    max_memory: 1024 ** 4,
    max_storage: 50_000,
    sync_interval: 5_000,
  });
  await lab.call('lab.setPersistence', { persistence: 'persistent' });

  expect(remarks).toEqual([expect.stringContaining('do not use max_memory: a single server')]);
  expect((await lab.call('stream.get', { name: 'A' })).state.messages).toBe(1);
  expect(lab.topic('limits.state', null).value.summary).toBe('max_storage 50 kB, max_memory 1 TiB, sync_interval 5s');
  const notices = lab.topic('lab.snapshot', null).value.notices.map(({ text }) => text);
  expect(notices).toContainEqual(expect.stringContaining('Jetlab removed max_bytes_required'));

  const load = lab.topic('load.status', null);
  await lab.call('load.start', { stream: 'A', subjects: ['a'], rate: 20, size: 10 });
  await until('the load names the limit', () => JSON.stringify(load.value).includes('max_storage 50 kB, set by hand'));
});

test('the limits of a connection are read, with what cannot be read', async () => {
  await using production = await shapedLab(1);
  await set(production, { ...ACCOUNT, max_payload: 2 * MIB });
  const [node] = production.topic('lab.snapshot', null).value.nodes;
  await using lab = await openWith({ prod: { url: `nats://127.0.0.1:${node?.ports.client}` } });
  const connections = await lab.loadedTopic('connection.list', null);
  const { id } = await until('the connection', () => connections.value.find(({ label }) => label === 'prod'));

  const read = await lab.call('limits.ofConnection', { id, tier: null });

  expect(read.values).toEqual({ ...ACCOUNT, max_payload: 2 * MIB });
  expect(read.remarks).toEqual([expect.stringContaining('Not read: sync_interval')]);
  await expect(lab.call('limits.ofConnection', { id, tier: 'R3' })).rejects.toMatchObject({ code: 'tier-unknown' });
});

test('a publish follows a changed max_payload at once', async () => {
  await using lab = await shapedLab(1);
  const publish = () =>
    lab.call('publish.send', { ...EMPTY_DRAFT, how: 'core', subject: 'a', body: 'x'.repeat(9_000) });
  expect(await publish()).toMatchObject({ at: 'sent' });

  await set(lab, { max_payload: 4_096 });
  await expect(publish()).rejects.toThrow('at most 4,096');

  await set(lab, { max_payload: MIB });
  expect(await publish()).toMatchObject({ at: 'sent' });
});

test('says that a max_payload in the own lines is in force instead of the limit', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  await set(lab, { max_payload: MIB / 2 });
  expect(await lab.call('limits.remarks', null)).toEqual([]);

  await lab.call('lab.writeOwnConfig', { text: 'max_payload: 2MB' });

  await expect
    .poll(() => lab.call('limits.remarks', null), { timeout: 20_000 })
    .toEqual([expect.stringContaining('max_payload of 2')]);
});
