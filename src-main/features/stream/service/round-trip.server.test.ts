import { randomBytes } from 'node:crypto';
import { jetstream } from '@nats-io/jetstream';
import { beforeAll, describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { CONSUMERS, STREAMS } from '#features/codegen/model/config/samples.ts';
import { ConsumerConfig as ConsumerShape } from '#features/config/model/consumer/index.ts';
import { StreamConfig } from '#features/config/model/stream/index.ts';

const lab = forAllTests(() => TestCore.ready());

/** Fields that only an update can set. */
const UPDATED = ['sealed'];

test('the examples have every field', () => {
  const used = new Set(STREAMS.flatMap((config) => Object.keys(config)));

  expect(Object.keys(StreamConfig.shape).filter((field) => !used.has(field))).toEqual(UPDATED);
});

describe('streams', () => {
  test.each(STREAMS.map((config) => ({ name: config.name, config })))(
    '$name is created as written, and an update with every value reads back equal',
    async ({ name, config }) => {
      await lab.call('stream.create', config);

      const created = await lab.call('stream.get', { name });
      expect(created.config).toMatchObject(config);

      const again = await lab.call('stream.update', { config: created.config, revision: created.revision });
      expect(again.config).toEqual(created.config);
      expect(again.revision).toBe(created.revision);

      const changed = { ...created.config, description: 'changed', metadata: { team: 'bills' } };
      const updated = await lab.call('stream.update', { config: changed, revision: again.revision });
      expect(updated.config).toEqual(changed);
    },
  );

  test('seals a stream and shows the fields that this changes', async () => {
    await lab.call('stream.create', { name: 'SHUT', subjects: ['shut'], num_replicas: 1, max_age: 60e9 });

    const sealed = await lab.call('stream.seal', { name: 'SHUT', confirm: 'SHUT' });

    expect(sealed.config).toMatchObject({ sealed: true, deny_delete: true, deny_purge: true, max_age: 0 });
  });

  test('refuses an update after somebody else changed the stream, and names the changed fields', async () => {
    await lab.call('stream.create', { name: 'SHARED', subjects: ['shared'], num_replicas: 1 });
    const mine = await lab.call('stream.get', { name: 'SHARED' });
    await lab.call('stream.update', { config: { ...mine.config, max_msgs: 5 }, revision: null });

    const late = lab.call('stream.update', { config: { ...mine.config, max_age: 60e9 }, revision: mine.revision });

    await expect(late).rejects.toMatchObject({ code: 'changed-meanwhile', details: { fields: ['max_msgs'] } });
    expect((await lab.call('stream.get', { name: 'SHARED' })).config).toMatchObject({ max_msgs: 5, max_age: 0 });
  });

  test('cancels the move of a stream to another node, and it keeps its leader and messages', async () => {
    const subjects = ['placed'];
    await lab.call('stream.create', {
      name: 'PLACED',
      subjects,
      num_replicas: 1,
      placement: { tags: ['node:n1'] },
    });
    const app = await lab.connect();
    const store = () => jetstream(app).publish('placed', randomBytes(100_000), { timeout: 20_000, retries: 5 });
    for (let i = 0; i < 10; i += 1) await store();
    await app.close();
    // Move the meta leader away from the slow link first. Otherwise this test's own requests would be slowed too.
    const groups = lab.topic('raft.groups', null);
    await until('n3 leads the meta group', async () => {
      const leader = groups.value?.find(({ id }) => id === 'meta')?.leader;
      if (!leader || leader === 'n3') return leader;
      return (await lab.call('raft.stepDown', { group: 'meta', preferred: 'n3' })).to === 'n3';
    });
    // Throttle the link so that moving the stream would take minutes, which leaves time to cancel the move.
    const slow = await lab.call('fault.inject', {
      recipe: {
        kind: 'link.bandwidth',
        link: { from: { by: 'node', node: 'n1' }, to: { by: 'node', node: 'n2' } },
        direction: 'forward',
        bytesPerSecond: 10_000,
      },
    });
    const { config, revision } = await lab.call('stream.get', { name: 'PLACED' });
    const move = lab.topic('stream.move', { name: 'PLACED' });

    await lab.call('stream.update', { config: { ...config, placement: { tags: ['node:n2'] } }, revision });
    const seen = await until('the move is reported', () => move.value);
    await lab.call('stream.cancelMove', { name: 'PLACED' });
    await lab.call('fault.clear', { id: slow.id });

    expect(seen).toMatchObject({ replicas: 1, to: ['n2'] });
    const stayed = await until('nothing moves', async () => {
      const now = await lab.call('stream.get', { name: 'PLACED' });
      return now.move === null && move.value === null ? now : null;
    });
    expect(stayed).toMatchObject({ config, cluster: { leader: 'n1', replicas: [] }, state: { messages: 10 } });
  });

  test('returns the configurations of all streams', async () => {
    await lab.call('stream.create', { name: 'LISTED', subjects: ['listed'], num_replicas: 1, max_msgs: 3 });

    const listed = await until('the nodes have reported it', async () =>
      (await lab.call('stream.configs', null)).find((config) => config.name === 'LISTED'),
    );

    expect(listed).toMatchObject({ max_msgs: 3, subjects: ['listed'] });
  });

  test('measures the traffic on subjects that no stream has', async () => {
    const app = await lab.connect();
    const publishing = setInterval(() => app.publish('measured.a', 'x'.repeat(200)), 10);

    const { messages, rate, size } = await lab.call('stream.measure', { subjects: ['measured.>'], seconds: 1 });

    clearInterval(publishing);
    await app.close();
    expect(messages).toBeGreaterThan(0);
    expect(rate).toBeGreaterThan(0);
    expect(size).toBe(200);
    const wrong = lab.call('stream.measure', { subjects: ['a..b'], seconds: 1 });
    await expect(wrong).rejects.toMatchObject({ code: 'invalid-config', details: { field: 'subjects' } });
  });

  test.each(['A.B', 'x>', '', 'a b', '../x'])('refuses the stream name %j', async (name) => {
    await expect(lab.call('stream.get', { name })).rejects.toMatchObject({ code: 'invalid-config' });
  });
});

describe('consumers', () => {
  beforeAll(async () => {
    await lab.call('stream.create', { name: 'JOBS', subjects: ['jobs.>'], num_replicas: 3 });
  });

  test('the examples have every public field', () => {
    const used = new Set(CONSUMERS.flatMap((config) => Object.keys(config)));

    expect(Object.keys(ConsumerShape.shape).filter((field) => !used.has(field))).toEqual([]);
  });

  test.each(CONSUMERS.map((config) => ({ name: config.durable_name ?? '', config })))(
    '$name is created as written, and an update with every value reads back equal',
    async ({ name, config }) => {
      const created = await lab.call('consumer.create', { stream: 'JOBS', config });
      expect(created.config).toMatchObject(config);

      const again = await lab.call('consumer.update', {
        stream: 'JOBS',
        config: created.config,
        revision: created.revision,
      });
      expect(again.config).toEqual(created.config);

      const changed = { ...created.config, description: 'changed' };
      await lab.call('consumer.update', { stream: 'JOBS', config: changed, revision: again.revision });
      expect((await lab.call('consumer.get', { stream: 'JOBS', name })).config).toEqual(changed);
    },
  );

  test('refuses to create a consumer that exists, and to update one that does not', async () => {
    await lab.call('consumer.create', { stream: 'JOBS', config: { durable_name: 'taken', ack_policy: 'explicit' } });
    const config = { durable_name: 'taken', ack_policy: 'explicit' as const, max_deliver: 3 };

    await expect(lab.call('consumer.create', { stream: 'JOBS', config })).rejects.toMatchObject({
      code: 'consumer-exists',
      details: { serverCode: 10148 },
    });
    await expect(
      lab.call('consumer.update', { stream: 'JOBS', config: { ...config, durable_name: 'none' }, revision: null }),
    ).rejects.toMatchObject({ code: 'consumer-not-found' });
  });
});
