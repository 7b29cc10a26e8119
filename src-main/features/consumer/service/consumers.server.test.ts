import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { beforeAll, describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';

const lab = forAllTests(() => TestCore.ready({ elections: 'quick' }));
const app = forAllTests(() => lab.connect());

beforeAll(async () => {
  await lab.call('stream.create', { name: 'JOBS', subjects: ['jobs.>'], num_replicas: 3 });
  for (let i = 0; i < 20; i += 1) await store(`jobs.${i % 2}`, `job ${i}`);
  await lab.call('consumer.create', { stream: 'JOBS', config: { durable_name: 'slow', ack_policy: 'explicit' } });
});

/** Publishes a message. Retries if no stream answers, because the client's node may not know a new stream yet. */
const store = (subject: string, text: string) => jetstream(app).publish(subject, text, { timeout: 20_000, retries: 5 });

const key = { stream: 'JOBS', name: 'slow' };

test('lists the consumers of all streams with lag and trouble, worst first', async () => {
  await lab.call('stream.create', { name: 'CALM', subjects: ['calm'], num_replicas: 1 });
  await lab.call('consumer.create', { stream: 'CALM', config: { durable_name: 'fine', ack_policy: 'explicit' } });
  const list = lab.topic('consumer.list', { stream: null });
  const own = lab.topic('consumer.list', { stream: 'CALM' });

  const both = await until(
    'both consumers led and listed',
    () => (list.value?.length === 2 && list.value.every((item) => item.leader !== null) ? list.value : null),
    { lastSeen: () => list.value },
  );

  expect(both).toMatchObject([
    {
      stream: 'JOBS',
      name: 'slow',
      kind: 'pull',
      figures: { num_pending: 20 },
      trouble: { text: 'No pull request waits' },
    },
    { stream: 'CALM', name: 'fine', trouble: { text: null } },
  ]);
  expect(own.value.map((item) => item.name)).toEqual(['fine']);
});

describe('messages that a stream deletes because a consumer changes', () => {
  /**
   * Creates a work queue with a consumer of `<name>.a`. The messages 2, 3, 5 and 7 are on `<name>.b`. The consumer has
   * skipped 2 and 3; whether it has skipped 5 is unknown. Returns a consumer configuration that matches both subjects.
   */
  async function queue(name: string, allow_direct: boolean) {
    const [a, b] = [`${name}.a`, `${name}.b`];
    await lab.call('stream.create', {
      name,
      subjects: [`${name}.*`],
      retention: 'workqueue',
      allow_direct,
      num_replicas: 3,
    });
    const config = { durable_name: 'worker', ack_policy: 'explicit' as const, filter_subject: a };
    await lab.call('consumer.create', { stream: name, config });
    for (const subject of [a, b, b, a]) await store(subject, 'x');
    await pull(name, 2);
    for (const subject of [b, a, b]) await store(subject, 'x');
    return { ...config, filter_subject: `${name}.*` };
  }
  const pull = async (stream: string, count: number): Promise<number[]> => {
    const consumer = await jetstream(app).consumers.get(stream, 'worker');
    const got: number[] = [];
    for await (const message of await consumer.fetch({ max_messages: count, expires: 5_000 })) {
      got.push(message.seq);
      await message.ackAck();
    }
    return got;
  };

  test.each([true, false])('are counted before (direct reads: %s), and named afterwards', async (isDirect) => {
    const stream = isDirect ? 'QUEUE1' : 'QUEUE2';
    const config = await queue(stream, isDirect);
    const change = { kind: 'filter', name: 'worker', filters: [`${stream}.*`] } as const;

    const losses = await lab.call('consumer.losses', { stream, change });
    await lab.call('consumer.update', { stream, config, revision: null });

    expect(losses).toEqual({ least: 2, most: 3, subjects: [`${stream}.b`], isAtOnce: false });
    expect(await pull(stream, 3)).toEqual([5, 6, 7]);
    const { findings } = await lab.call('diagnosis.consumer', { stream, consumer: 'worker' });
    const { state } = await (await jetstreamManager(app)).streams.info(stream);
    const lost = `A change of the filter of worker made it skip 2 to 3 messages on ${stream}.b.`;
    expect((await lab.call('diagnosis.asset', { kind: 'stream', stream })).facts.map(({ value }) => value)).toContain(
      lost,
    );
    const both = [lost, expect.stringContaining('has gone past them') as string];
    // The server can delete the skipped messages at any moment, and the finding "has gone past them" then disappears.
    // So require that finding only if the stream still has messages.
    expect(findings.map(({ cause }) => cause).toSorted()).toBeOneOf(state.messages > 0 ? [both] : [both, [lost]]);
  });

  test('are named after a change by another tool too', async () => {
    const consumers = lab.topic('consumer.list', { stream: null });
    await queue('QUEUE4', true);
    await until('Jetlab knows the filter', () => consumers.value?.some(({ filters }) => filters.includes('QUEUE4.a')));

    const manager = await jetstreamManager(app);
    await manager.consumers.update('QUEUE4', 'worker', { filter_subject: 'QUEUE4.*' });

    const reported = await until('Jetlab has noticed', async () => {
      const { findings } = await lab.call('diagnosis.consumer', { stream: 'QUEUE4', consumer: 'worker' });
      return findings.find(({ code }) => code === 'consumer.lost-by-change');
    });
    // The server can delete the two skipped messages before Jetlab counts them.
    const { state } = await manager.streams.info('QUEUE4');
    const counts =
      state.first_seq <= 2 ? ['2 to 3 messages'] : ['2 to 3 messages', '1 to 2 messages', 'up to 1 message'];
    expect(reported.cause).toBeOneOf(
      counts.map(
        (count) =>
          `A change of the filter of worker ${count.startsWith('up to') ? 'may have ' : ''}made it skip ${count} on QUEUE4.b. More may have gone before Jetlab noticed the change.`,
      ),
    );
  });

  test('are delivered if the user wants to keep them', async () => {
    const config = await queue('QUEUE3', true);

    await lab.call('consumer.update', { stream: 'QUEUE3', config, revision: null, keepsMessages: true });

    expect(await pull('QUEUE3', 5)).toEqual([2, 3, 5, 6, 7]);
  });

  test('are not risked if the consumer cannot go back to the first message', async () => {
    const stream = 'LATE';
    await lab.call('stream.create', { name: stream, subjects: ['late.*'] });
    for (const subject of ['late.b', 'late.a']) await store(subject, 'x');
    const config = { durable_name: 'worker', deliver_policy: 'by_start_sequence', opt_start_seq: 2 } as const;
    await lab.call('consumer.create', { stream, config: { ...config, filter_subject: 'late.a' } });

    const update = lab.call('consumer.update', { stream, config, revision: null, keepsMessages: true });

    await expect(update).rejects.toMatchObject({ code: 'not-allowed' });
    expect((await (await jetstreamManager(app)).consumers.info(stream, 'worker')).config.filter_subject).toBe('late.a');
  });

  test('are named in the plan of a design', async () => {
    await lab.call('stream.create', { name: 'NEWS', subjects: ['news.*'], retention: 'interest', num_replicas: 3 });
    await lab.call('consumer.create', { stream: 'NEWS', config: { durable_name: 'reader', ack_policy: 'explicit' } });
    for (const subject of ['news.a', 'news.b']) await store(subject, 'x');

    const design = { text: 'name: none' };
    const { steps } = await lab.call('design.compare', { design, remove: ['consumer:NEWS/reader'] });

    expect(steps.flatMap(({ loses }) => loses)).toContain(
      'NEWS deletes 2 messages on news.a, news.b. Only reader still needs them',
    );
    expect(
      await lab.call('consumer.losses', { stream: 'NEWS', change: { kind: 'remove', name: 'reader' } }),
    ).toMatchObject({ least: 2, most: 2, isAtOnce: true });
  });
});

test('counts the messages and subjects that match each filter', async () => {
  const matches = await lab.call('consumer.matches', {
    stream: 'JOBS',
    filters: ['', 'jobs.0', 'jobs.*', 'jobs.none'],
  });

  expect(matches).toEqual([
    { filter: '', messages: 20, subjects: 2 },
    { filter: 'jobs.0', messages: 10, subjects: 1 },
    { filter: 'jobs.*', messages: 20, subjects: 2 },
    { filter: 'jobs.none', messages: 0, subjects: 0 },
  ]);
  expect(await lab.call('stream.subjects', { name: 'JOBS', filter: '', limit: 1 })).toEqual({
    subjects: [{ subject: 'jobs.0', messages: 10 }],
    total: 2,
    messages: 20,
    truncated: true,
  });
});

describe('a consumer', () => {
  test('can be paused and resumed', async () => {
    const paused = await lab.call('consumer.pause', { ...key, until: '2099-01-01T00:00:00Z' });
    const resumed = await lab.call('consumer.resume', key);

    expect(paused.figures).toMatchObject({ paused: true });
    expect(paused.figures.pauseRemainingMs).toBeGreaterThan(1e9);
    expect(resumed.figures.paused).toBe(false);
  });

  test('can be reset to a sequence, a time and the first message', async () => {
    const { created } = await lab.call('stream.get', { name: 'JOBS' });
    const pending = async () => (await lab.call('consumer.get', key)).figures.num_pending;

    await lab.call('consumer.reset', { ...key, to: { at: 'sequence', sequence: 16 } });
    expect(await pending()).toBe(5);
    expect(await lab.call('consumer.reset', { ...key, to: { at: 'time', time: '2099-01-01T00:00:00Z' } })).toEqual({
      sequence: 21,
    });
    expect(await pending()).toBe(0);
    await lab.call('consumer.reset', { ...key, to: { at: 'time', time: created } });
    expect(await pending()).toBe(20);
    await lab.call('consumer.reset', { ...key, to: { at: 'first' } });
    expect(await pending()).toBe(20);
  });

  test('gets a new leader on request, but not on a node that has no replica', async () => {
    const group = `consumer/${key.stream}/${key.name}`;
    // Repeat the step-down until it reports a new leader, because it reports none if the election is slow.
    const to = await until('another node leads', async () => (await lab.call('raft.stepDown', { group })).to);

    expect(['n1', 'n2', 'n3']).toContain(to);
    await expect(lab.call('raft.stepDown', { group, preferred: 'n9' })).rejects.toMatchObject({
      code: 'successor-not-alive',
    });
  });

  test('loses its pinned client when it is unpinned', async () => {
    const config = {
      durable_name: 'pinned',
      ack_policy: 'explicit' as const,
      priority_policy: 'pinned_client' as const,
      priority_groups: ['main'],
    };
    await lab.call('consumer.create', { stream: 'JOBS', config });
    const pinned = { stream: 'JOBS', name: 'pinned' };
    const consumer = await jetstream(app).consumers.get('JOBS', 'pinned');
    const messages = await consumer.fetch({ max_messages: 1, expires: 20_000, group: 'main' });
    for await (const message of messages) message.ack();
    const pin = async () => (await lab.call('consumer.get', pinned)).figures.priority_groups[0]?.pinned_client_id ?? '';

    expect(await pin()).not.toBe('');
    await lab.call('consumer.unpin', { ...pinned, group: 'main' });
    expect(await pin()).toBe('');
  });

  test('counts its naks, but no terms and acks, while somebody watches', async () => {
    const config = { durable_name: 'naked', ack_policy: 'explicit' as const };
    await lab.call('consumer.create', { stream: 'JOBS', config });
    const seen = lab.topic('consumer.naks', { stream: 'JOBS', name: 'naked' });
    await until('naks are listened to', () => seen.value);
    const consumer = await jetstream(app).consumers.get('JOBS', 'naked');

    const messages = await consumer.fetch({ max_messages: 6, expires: 20_000 });
    let taken = 0;
    for await (const message of messages) {
      taken += 1;
      if (taken <= 2) message.nak();
      else if (taken === 3) message.nak(60_000);
      else if (taken === 4) message.term('no use');
      else await message.ackAck();
    }

    await until('three naks are reported', () => seen.value?.naks === 3, { lastSeen: () => seen.value });
  });

  test('is deleted only after its name was typed, and is not found afterwards', async () => {
    await expect(lab.call('consumer.remove', { ...key, confirm: 'x' })).rejects.toMatchObject({
      code: 'confirmation-mismatch',
    });
    await lab.call('consumer.remove', { ...key, confirm: 'slow' });
    await expect(lab.call('consumer.get', key)).rejects.toMatchObject({ code: 'consumer-not-found' });
    await expect(lab.call('consumer.get', { stream: 'JOBS', name: 'a.b' })).rejects.toMatchObject({
      code: 'invalid-config',
    });
  });
});

test('the list of streams counts the consumers that are not on the leader of the stream', async () => {
  await lab.call('stream.create', { name: 'SPREAD', subjects: ['spread'], num_replicas: 3 });
  for (let n = 0; n < 9; n += 1) {
    const config = { durable_name: `c${n}`, ack_policy: 'explicit', num_replicas: 1 } as const;
    await lab.call('consumer.create', { stream: 'SPREAD', config });
  }

  const list = lab.topic('stream.list', null);
  await until('all are counted', () => list.value.some(({ name, consumers }) => name === 'SPREAD' && consumers === 9));

  expect(await lab.call('stream.remove', { name: 'SPREAD', confirm: 'SPREAD' })).toMatchObject({ messages: 0 });
});

describe('with a node down', () => {
  let dead = '';

  beforeAll(async () => {
    await lab.call('stream.create', { name: 'SOLO', subjects: ['solo'], num_replicas: 1 });
    await store('solo', 'alone');
    await lab.call('consumer.create', { stream: 'SOLO', config: { durable_name: 'lone', ack_policy: 'explicit' } });
    dead = (await lab.call('stream.get', { name: 'SOLO' })).cluster.leader ?? '';
    const list = lab.topic('stream.list', null);
    await until('SOLO is listed', () => list.value.find((item) => item.name === 'SOLO' && item.messages === 1) ?? null);
    const groups = lab.topic('raft.groups', null);
    // If the node to kill is the meta leader, make it step down first: an election after the kill would take seconds.
    const meta = await until('the meta leader is known', () => groups.value?.find((group) => group.id === 'meta'));
    if (meta.leader === dead) await lab.call('raft.stepDown', { group: 'meta' });
    await lab.call('node.kill', { node: dead });
    await until(
      'SOLO is known to have no leader, the cluster and JOBS have one',
      () => {
        const leader = (id: string) => groups.value.find((group) => group.id === id)?.leader ?? null;
        const isLed = (id: string) => leader(id) !== null && leader(id) !== dead;
        return leader('stream/SOLO') === null && isLed('meta') && isLed('stream/JOBS');
      },
      { lastSeen: () => groups.value.map((group) => [group.id, group.leader]) },
    );
  });

  test('refuses requests for a stream whose only replica is down, and names the node', async () => {
    const startedAt = performance.now();
    const refusal = { code: 'stream-offline', details: { stream: 'SOLO', down: [dead] } };

    await expect(lab.call('stream.get', { name: 'SOLO' })).rejects.toMatchObject(refusal);
    await expect(lab.call('stream.purge', { name: 'SOLO', confirm: 'SOLO', purge: {} })).rejects.toMatchObject(refusal);
    await expect(lab.call('consumer.get', { stream: 'SOLO', name: 'lone' })).rejects.toMatchObject(refusal);
    // A request to the leaderless stream would take seconds to time out, so a quick refusal proves that none was sent.
    expect(performance.now() - startedAt).toBeLessThan(4_000);
  });

  test('refuses a node that is down as the new leader', async () => {
    await expect(lab.call('raft.stepDown', { group: 'stream/JOBS', preferred: dead })).rejects.toMatchObject({
      code: expect.stringMatching(/successor-not-alive|stepdown-impossible/),
    });
  });

  test('still lists the stream whose only replica is down, marked as stale', async () => {
    const list = lab.topic('stream.list', null);
    const consumers = lab.topic('consumer.list', { stream: null });

    const solo = await until(
      'SOLO is stale',
      () => list.value.find((item) => item.name === 'SOLO' && item.stale) ?? null,
    );
    expect(solo.messages).toBe(1);
    expect(consumers.value.some((item) => item.stream === 'JOBS')).toBe(true);
  });

  test('deletes a stream whose only replica is down, and says before that its count is unknown and there is no undo', async () => {
    const losses = await lab.call('stream.losses', { name: 'SOLO', what: { kind: 'remove' } });
    const lost = await lab.call('stream.remove', { name: 'SOLO', confirm: 'SOLO' });

    expect(losses).toMatchObject({ messages: null, undo: { can: 'no-undo' } });
    expect(lost).toMatchObject({ messages: null, snapshot: null });
  });

  test('scales a stream to three replicas and shows the progress until it is complete', async () => {
    await lab.call('node.start', { node: dead });
    await lab.waitForLab('all ready', (snapshot) => snapshot.nodes.every((node) => node.state.at === 'ready'));
    // Wait for CALM, because its only replica may be on the node that was down.
    const now = await until('CALM answers', () => lab.call('stream.get', { name: 'CALM' }));
    const move = lab.topic('stream.move', { name: 'CALM' });

    await lab.call('stream.update', { config: { ...now.config, num_replicas: 3 }, revision: now.revision });

    await until(
      'the scale is over',
      async () => {
        const { cluster, move: left } = await lab.call('stream.get', { name: 'CALM' });
        return cluster.replicas.length === 2 && left === null && move.value === null ? true : null;
      },
      { lastSeen: () => move.value },
    );
    await expect(lab.call('stream.cancelMove', { name: 'CALM' })).rejects.toMatchObject({
      details: { serverCode: 10129 },
    });
  });
});

test('shows the trouble of consumers that gave up messages or whose filter matches nothing', async () => {
  await lab.call('stream.create', { name: 'TRIES', subjects: ['tries.>'], num_replicas: 1 });
  await store('tries.created', 'x');
  const consumer = { ack_policy: 'explicit' } as const;
  await lab.call('consumer.create', {
    stream: 'TRIES',
    config: { ...consumer, durable_name: 'gives-up', max_deliver: 2 },
  });
  await lab.call('consumer.create', {
    stream: 'TRIES',
    config: { ...consumer, durable_name: 'misspelt', filter_subject: 'tries.creatd' },
  });
  const list = lab.topic('consumer.list', { stream: 'TRIES' });
  const troubleOf = (name: string) => list.value?.find((item) => item.name === name)?.trouble.text;
  const lastSeen = () => list.value;

  const worker = await jetstream(app).consumers.get('TRIES', 'gives-up');
  for (let i = 0; i < 2; i += 1) (await worker.next({ expires: 5_000 }))?.nak();
  // The server gives a message up only at the next pull request.
  expect(await worker.next({ expires: 1_000 })).toBeNull();

  await until('it gave up', () => troubleOf('gives-up') === 'Gave up 1 or more', { lastSeen });
  await until('no match', () => troubleOf('misspelt') === 'No stored message is for it', { lastSeen });
});

test('list, health and diagnosis agree on what a consumer gave up', async () => {
  const stream = 'AGREE';
  await lab.call('stream.create', { name: stream, subjects: ['agree.*'], num_replicas: 3 });
  for (const name of ['well', 'fails'])
    await lab.call('consumer.create', {
      stream,
      config: { durable_name: name, ack_policy: 'explicit', max_deliver: 2, filter_subject: 'agree.own' },
    });
  for (let i = 0; i < 3; i += 1) await store('agree.own', 'x');
  const take = async (name: string, isDone: boolean) => {
    const consumer = await jetstream(app).consumers.get(stream, name);
    for await (const message of await consumer.fetch({ max_messages: 3, expires: 1_000 }))
      if (isDone) await message.ackAck();
      else message.nak();
  };
  await take('well', true);
  for (let i = 0; i < 3; i += 1) await take('fails', false);
  // These messages match neither filter, but both consumers' positions advance over them.
  for (let i = 0; i < 20; i += 1) await store('agree.other', 'x');
  await take('well', true);

  const list = lab.topic('consumer.list', { stream });
  const troubles = () => Object.fromEntries((list.value ?? []).map(({ name, trouble }) => [name, trouble.text]));
  await until('the list', () => troubles()['fails'] === 'Gave up 3 or more', { lastSeen: troubles });
  expect(troubles()['well']).toBeNull();
  const gaveUp = expect.stringMatching(/^AGREE\/fails gave up at least 3 messages after max_deliver: .* sent 6 naks/);
  const { findings } = await lab.call('health.audit', null);
  expect(findings.filter(({ code }) => code === 'JETLAB_CONSUMER_GIVEN_UP').map(({ cause }) => cause)).toContainEqual(
    gaveUp,
  );
  expect(JSON.stringify(findings)).not.toContain('AGREE/well');
  const why = async (consumer: string) => (await lab.call('diagnosis.consumer', { stream, consumer })).findings;
  expect((await why('fails')).map(({ cause }) => cause)).toContainEqual(gaveUp);
  expect((await why('well')).map(({ code }) => code)).toEqual(['consumer.caught-up']);
});

test('names the subscriber as the reason why a deliver subject cannot change', async () => {
  const { streams, consumers } = await jetstreamManager(app);
  await streams.add({ name: 'PUSHED', subjects: ['pushed'] });
  await consumers.add('PUSHED', { durable_name: 'push', ack_policy: 'explicit', deliver_subject: 'to.old' });
  const subscription = app.subscribe('to.old');
  await store('pushed', 'x');
  await until('the subscriber has the message', () => subscription.getReceived() === 1);
  const { config, revision } = await lab.call('consumer.get', { stream: 'PUSHED', name: 'push' });

  const update = lab.call('consumer.update', {
    stream: 'PUSHED',
    config: { ...config, deliver_subject: 'to.new' },
    revision,
  });

  await expect(update).rejects.toThrow('still subscribes to the deliver subject of push');
});
