import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { TestCore } from '#core/testing/test-core.ts';

const core = forAllTests(() => TestCore.ready());

const LIVE = `
version: 1
name: live
streams:
  - { name: OLD, subjects: [old.>], storage: file }
  - { name: OTHER, subjects: [other.>], storage: file }
  - { name: RAM, subjects: [ram.>], storage: memory }
consumers:
  - { stream: OLD, durable_name: reader, filter_subject: old.a, ack_policy: explicit }
  - { stream: OTHER, durable_name: worker, ack_policy: explicit }
`;

test('restores deleted streams and consumers with messages and positions if an apply fails', async () => {
  const { host } = core;
  expect((await host.call('design.apply', { design: { text: LIVE } })).outcome).toBe('applied');
  const application = await core.connect();
  const { jetstream } = await import('@nats-io/jetstream');
  const js = jetstream(application);
  for (const subject of ['old.a', 'old.a', 'old.b', 'other.x', 'other.y']) await js.publish(subject, 'kept');
  for (const [stream, name] of [
    ['OLD', 'reader'],
    ['OTHER', 'worker'],
  ] as const) {
    const consumer = await js.consumers.get(stream, name);
    const message = await consumer.next({ expires: 10_000 });
    expect(await message?.ackAck()).toBe(true);
  }

  // NEW overlaps with OLD, so OLD is deleted first. WRONG then fails, because the server refuses a max_age of 5 ms.
  const plan = `
version: 1
name: plan
streams:
  - { name: NEW, subjects: [old.>] }
  - { name: WRONG, subjects: [wrong.>], max_age: 5ms }
`;
  const remove = ['stream:OLD'];
  const compared = await host.call('design.compare', { design: { text: plan }, remove });
  expect(compared.steps.map((step) => [step.title, step.irreversible])).toContainEqual(['Delete stream OLD', null]);

  const report = await host.call('design.apply', { design: { text: plan }, remove });

  expect(report.outcome).toBe('rolled-back');
  expect(report.steps.map((step) => [step.name, step.state])).toEqual([
    ['OLD', 'undone'],
    ['NEW', 'undone'],
    ['WRONG', 'failed'],
  ]);
  const { streams, consumers } = await js.jetstreamManager().then(async (manager) => ({
    streams: await manager.streams.info('OLD'),
    consumers: await manager.consumers.info('OLD', 'reader'),
  }));
  expect(streams.state.messages).toBe(3);
  expect(consumers).toMatchObject({ ack_floor: { stream_seq: 1 }, num_pending: 1 });
  expect(
    (await host.call('design.compare', { design: { text: LIVE } })).differences.filter(
      (difference) => difference.state !== 'same',
    ),
  ).toEqual([]);
});

test('lists the steps before an apply, and that each can be undone, also that of a stream in memory', async () => {
  const { host } = core;
  const plan = 'version: 1\nname: plan\nstreams:\n  - { name: MORE, subjects: [more.>] }\n';
  const remove = ['stream:RAM', 'consumer:OTHER/worker', 'stream:OLD'];

  const { steps } = await host.call('design.compare', { design: { text: plan }, remove });

  expect(steps.map((step) => [step.name, step.irreversible])).toEqual([
    ['MORE', null],
    ['OLD', null],
    ['RAM', null],
    ['OTHER/worker', null],
  ]);
});

test('a consumer still receives new messages after a failed apply that gave it a filter', async () => {
  const { host } = core;
  const text = (worker: string, more = ''): string => `
version: 1
name: jobs
streams: [{ name: JOBS, subjects: [jobs.>] }]
consumers:
  - { stream: JOBS, durable_name: a-worker, ack_policy: explicit${worker} }
${more}`;
  expect((await host.call('design.apply', { design: { text: text('') } })).outcome).toBe('applied');
  const { jetstream } = await import('@nats-io/jetstream');
  const application = await core.connect();
  const js = jetstream(application);

  // This consumer makes the apply fail: the server refuses more `backoff` values than `max_deliver`.
  const refused =
    '  - { stream: JOBS, durable_name: b-refused, ack_policy: explicit, max_deliver: 1, backoff: [1s, 2s] }';
  const report = await host.call('design.apply', { design: { text: text(', filter_subject: jobs.a', refused) } });

  expect(report.steps.map((step) => [step.name, step.state])).toEqual([
    ['JOBS/a-worker', 'undone'],
    ['JOBS/b-refused', 'failed'],
  ]);
  const consumer = await js.consumers.get('JOBS', 'a-worker');
  // Send a raw pull request without heartbeats. A heartbeat would also make the server look for messages, and the test
  // checks that the publish alone triggers the delivery.
  const pull = JSON.stringify({ batch: 1, expires: 5_000_000_000 });
  const waiting = application.request('$JS.API.CONSUMER.MSG.NEXT.JOBS.a-worker', pull, {
    timeout: 10_000,
    noMux: true,
  });
  await expect.poll(async () => (await consumer.info()).num_waiting).toBe(1);
  await js.publish('jobs.b', 'new');
  expect((await waiting).string()).toBe('new');
});

test.each([
  ['keeps its subjects', 'P', '', 'not-done'],
  ['takes a subject', 'Q', ', q2', 'undo-failed'],
])(
  'a failed apply loses no acked message of a shrinking stream that %s, or of a new one',
  async (_, name, more, state) => {
    const { host } = core;
    const { jetstream } = await import('@nats-io/jetstream');
    const js = jetstream(await core.connect());
    const manager = await js.jetstreamManager();
    const { created } = await manager.streams.add({ name, subjects: [`${name}.>`] });
    for (let n = 0; n < 5; n += 1) await js.publish(`${name}.old`, 'old');
    const streams = [
      `{ name: ${name}, subjects: [${name}.>${more}], max_msgs_per_subject: 1 }`,
      `{ name: ${name}_NEW, subjects: [${name}_NEW.>] }`,
      ...[1, 2, 3, 4].map((n) => `{ name: ${name}_IDLE${n}, subjects: [${name}_idle${n}] }`),
      `{ name: ${name}_WRONG, subjects: [${name}_wrong], max_age: 5ms }`,
    ];
    const acked: { stream: string; seq: number; subject: string }[] = [];
    const applied = new AbortController();
    const publishers = [name, `${name}_NEW`].map(async (prefix) => {
      for (let n = 0; !applied.signal.aborted; n += 1) {
        const subject = `${prefix}.${n}`;
        const ack = await js.publish(subject, 'live').catch(() => null);
        if (ack !== null) acked.push({ stream: ack.stream, seq: ack.seq, subject });
      }
    });

    const text = `version: 1\nname: plan\nstreams: [${streams.join(', ')}]\n`;
    const report = await host.call('design.apply', { design: { text } }).finally(() => applied.abort());
    await Promise.all(publishers);

    expect(Object.fromEntries(report.steps.map((step) => [step.name, step.state]))).toMatchObject({
      [name]: state,
      [`${name}_NEW`]: 'undo-failed',
      [`${name}_IDLE1`]: 'undone',
    });
    expect(await manager.streams.info(name)).toMatchObject({ created, config: { max_msgs_per_subject: -1 } });
    for (const { stream, seq, subject } of acked)
      expect((await manager.streams.getMessage(stream, { seq }))?.subject).toBe(subject);
  },
);

test('a renamed stream is refused with the name of the old one, until that is to be deleted', async () => {
  const named = (name: string) => ({
    text: `{ version: 1, name: renamed, streams: [{ name: ${name}, subjects: [hold.*] }] }`,
  });
  await core.call('design.apply', { design: named('BEFORE') });

  const { steps } = await core.call('design.compare', { design: named('AFTER') });

  expect(steps.flatMap(({ refused }) => refused)).toEqual([expect.stringContaining('BEFORE already stores hold.*')]);
  const report = await core.call('design.apply', { design: named('AFTER'), remove: ['stream:BEFORE'] });
  expect(report.outcome).toBe('applied');
});
