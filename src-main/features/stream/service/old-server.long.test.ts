import { beforeAll, describe, expect, test } from 'vitest';
import { isKnownTo } from '#basics/nats/config-field.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { oldServerProgram, until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { CONSUMERS, STREAMS } from '#features/codegen/model/config/samples.ts';
import { checkConsumerConfig, consumerFields } from '#features/config/model/consumer/index.ts';
import { checkStreamConfig, streamFields } from '#features/config/model/stream/index.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';

const server = await oldServerProgram();
const why = 'absent' in server ? `, which is not available: ${server.absent}` : '';

type Fields = readonly { name: string; since: string }[];

describe.skipIf('absent' in server)(`on a nats-server 2.10, the oldest that Jetlab runs${why}`, () => {
  const env = { ...process.env, JETLAB_NATS_SERVER: 'path' in server ? server.path : '' };
  const lab = forAllTests(() => TestCore.ready({ env }));
  let version: string;
  beforeAll(async () => {
    version = lab.topic('lab.snapshot', null).value.program?.version ?? '';
    const jobs = { name: 'JOBS', subjects: ['jobs.>'], num_replicas: 3 };
    // Retry the creation, because the meta leader needs some time to learn about the other servers.
    await until('three peers take a stream', () => lab.call('stream.create', jobs).catch(() => null));
  });

  const newer = (fields: Fields, config: object) =>
    fields.filter((field) => Object.hasOwn(config, field.name) && !isKnownTo(version, field)).map(({ name }) => name);
  const known = <T extends object>(fields: Fields, config: T): T => {
    const left = new Set(newer(fields, config));
    return Object.fromEntries(Object.entries(config).filter(([name]) => !left.has(name))) as T;
  };

  test('the lab runs version 2.10', () => expect(version).toMatch(/^2\.10\./));

  test.each(STREAMS.map((config) => ({ name: config.name, config })))(
    'stream $name: reports each newer field, and stores and updates all others',
    async ({ name, config }) => {
      const context = { servers: 3, existing: [], version };
      const reported = checkStreamConfig(config, context).filter((problem) =>
        problem.text.includes('needs nats-server'),
      );
      expect([...new Set(reported.map((problem) => problem.field))].toSorted()).toEqual(
        newer(streamFields, config).toSorted(),
      );
      const own = known(streamFields, config);

      await lab.call('stream.create', own);

      const created = await lab.call('stream.get', { name });
      expect(created.config).toMatchObject(own);
      const changed = { ...created.config, description: 'changed' };
      const updated = await lab.call('stream.update', { config: changed, revision: created.revision });
      expect(updated.config).toEqual(changed);
    },
  );

  test.each(CONSUMERS.map((config) => ({ name: config.durable_name ?? '', config })))(
    'consumer $name: reports each newer field, and stores and updates all others',
    async ({ name, config }) => {
      const context = { stream: { name: 'JOBS', subjects: ['jobs.>'] }, existing: [], version };
      const reported = checkConsumerConfig(config, context).filter((problem) =>
        problem.text.includes('needs nats-server'),
      );
      expect([...new Set(reported.map((problem) => problem.field))].toSorted()).toEqual(
        newer(consumerFields, config).toSorted(),
      );
      const own = known(consumerFields, config);
      if (own.ack_policy === 'flow_control') own.ack_policy = 'all';

      const created = await lab.call('consumer.create', { stream: 'JOBS', config: own });

      expect(created.config).toMatchObject(own);
      const changed = { ...created.config, description: 'changed' };
      await lab.call('consumer.update', { stream: 'JOBS', config: changed, revision: created.revision });
      expect((await lab.call('consumer.get', { stream: 'JOBS', name })).config).toEqual(changed);
    },
  );

  test('reads messages from the leader, because 2.10 has no batches of direct reads', async () => {
    await lab.call('stream.create', { name: 'READ', subjects: ['read'], num_replicas: 3, allow_direct: true });
    const draft = { ...EMPTY_DRAFT, subject: 'read', body: 'x' };
    for (let i = 0; i < 5; i += 1) await lab.call('publish.send', draft);
    const facts = lab.topic('message.facts', { stream: 'READ' });
    await until('five messages are reported', () => facts.value?.messages === 5);

    const page = await lab.call('message.page', {
      stream: 'READ',
      seq: 2,
      towards: 'newer',
      filter: null,
      limit: 50,
      columns: [],
      withPreview: true,
    });

    expect(page.rows.map((row) => row.seq)).toEqual([2, 3, 4, 5]);
    expect(page.readFrom.by).toBe('leader');
  });

  test('refuses a function that 2.10 does not have, and names the version that has it', async () => {
    await lab.call('consumer.create', { stream: 'JOBS', config: { durable_name: 'plain' } });
    const key = { stream: 'JOBS', name: 'plain' };

    const paused = lab.call('consumer.pause', { ...key, until: '2099-01-01T00:00:00Z' });
    const reset = lab.call('consumer.reset', { ...key, to: { at: 'first' } });

    await expect(paused).rejects.toMatchObject({ code: 'server-too-old', details: { since: '2.11.0', version } });
    await expect(reset).rejects.toMatchObject({ code: 'server-too-old', details: { since: '2.14.0', version } });
  });
});
