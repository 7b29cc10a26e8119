import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import type { ConsumerFault, Injection } from './model/fault.ts';
import { FaultCluster } from './testing/fault-cluster.ts';

const STREAM = 'JOBS';
const NANOS = 1_000_000;

const bench = forAllTests(() => FaultCluster.open());
const connection = forAllTests(() => bench.lab.connect());
const manager = forAllTests(() => jetstreamManager(connection));
beforeAll(async () => {
  await manager.streams.add({ name: STREAM, subjects: ['jobs.>'], num_replicas: 3 });
  for (let i = 0; i < 20; i += 1) await jetstream(connection).publish('jobs.new', `job ${i}`);
});
afterEach(async () => {
  await bench.injector.clearAll();
  await bench.whole();
});

async function consumer(name: string, more: object = {}): Promise<{ stream: string; consumer: string }> {
  const config = { durable_name: name, ack_policy: 'explicit', ack_wait: 1_000 * NANOS, ...more } as const;
  await manager.consumers.add(STREAM, config);
  return { stream: STREAM, consumer: name };
}

/** Consumes and acks like a correct client, until every message of the consumer has an ack. */
async function workOff(name: string): Promise<void> {
  const worker = await jetstream(connection).consumers.get(STREAM, name);
  const messages = await worker.consume({ expires: 2_000 });
  const working = (async () => {
    for await (const message of messages) message.ack();
  })();
  const isDone = async (): Promise<boolean> => {
    const { num_pending, num_ack_pending } = await manager.consumers.info(STREAM, name);
    return num_pending === 0 && num_ack_pending === 0;
  };
  await until('every message is worked off', isDone);
  messages.stop();
  await working;
}

const healedOf = (id: string): Promise<Injection> =>
  until(
    'the end is looked at',
    () => {
      const latest = bench.latest(id);
      return latest.healed !== null && latest.healed.state !== 'pending' ? latest : null;
    },
    { lastSeen: () => bench.latest(id) },
  );

test.each<{ kind: 'consumer.silent' | 'consumer.nak' | 'consumer.slow'; title: RegExp; evidence: RegExp }>([
  {
    kind: 'consumer.silent',
    title: /: never acks$/,
    evidence: /^The client has had \d+ without an ack for .*, from sequence 1: .*now, ack floor 0\.$/,
  },
  {
    kind: 'consumer.nak',
    title: /: naks$/,
    evidence: /^The server redelivers the messages that the client naks: num_redelivered 0 before, \d+ now/,
  },
  {
    kind: 'consumer.slow',
    title: /: acks after 1\.5 s$/,
    evidence: /^The server redelivers the messages that the client is still processing: num_redelivered 0 before/,
  },
])(
  '$kind: the server proves the fault, and other clients get its messages later',
  async ({ kind, title, evidence }) => {
    const aim = await consumer(kind.replace('.', '-'));

    const injection = await bench.prove({ kind, ...aim });

    expect(injection.proof).toMatchObject({ state: 'proved', evidence: expect.stringMatching(evidence) as string });
    expect(injection).toMatchObject({
      title: expect.stringMatching(title) as string,
      undo: 'heals',
      boundMs: 60_000,
      nodes: [],
    });
    await bench.injector.clear(injection.id);
    await workOff(aim.consumer);
    const { healed } = await healedOf(injection.id);
    expect(healed).toMatchObject({
      state: 'proved',
      evidence: expect.stringContaining('Its client has ended') as string,
    });
  },
);

test('consumer.crash: the server redelivers the messages of the ended process', async () => {
  const aim = await consumer('crashing');

  const injection = await bench.prove({ kind: 'consumer.crash', ...aim, holding: 7 });

  expect(injection).toMatchObject({ undo: 'one-way', endedBy: 'lab', facts: { ackWaitMs: 1_000 } });
  expect(injection.proof.evidence).toMatch(
    /^Process \d+ ended with \d messages? in flight, from sequence 1: num_ack_pending 0 before, \d now/,
  );
  expect(injection.proof.state).toBe('proved');
  await workOff(aim.consumer);
  const { healed } = await healedOf(injection.id);
  expect(healed?.state).toBe('proved');
});

test('consumer.poison: only the poison message is redelivered, and clearing removes it', async () => {
  const aim = await consumer('poisoned', { filter_subject: 'jobs.*', ack_wait: 30_000 * NANOS });

  const injection = await bench.prove({ kind: 'consumer.poison', ...aim });

  const { sequence } = injection.facts as { sequence: number };
  expect(injection.facts).toMatchObject({ subject: 'jobs.poison' });
  expect(injection.proof.evidence).toMatch(
    new RegExp(`^Sequence ${sequence} was delivered \\d+ times: num_redelivered 1,`),
  );
  expect(injection.proof.state).toBe('proved');
  await until('all others are acked', async () => {
    const { ack_floor, num_ack_pending } = await manager.consumers.info(STREAM, aim.consumer);
    return ack_floor.stream_seq === sequence - 1 && num_ack_pending === 1;
  });
  await bench.injector.clear(injection.id);
  const { healed } = await healedOf(injection.id);
  expect(healed).toMatchObject({
    state: 'proved',
    evidence: expect.stringContaining('is removed from JOBS') as string,
  });
  expect(await manager.streams.getMessage(STREAM, { seq: sequence })).toBeNull();
  expect((await manager.streams.info(STREAM)).state.messages).toBe(20);
});

test('refuses faults that would have no effect on the consumer', async () => {
  const noAcks = await consumer('no-acks', { ack_policy: 'none' });
  const once = await consumer('once', { max_deliver: 1 });
  const patient = await consumer('patient', { ack_wait: 30_000 * NANOS });
  const filtered = await consumer('filtered', { filter_subject: 'jobs.new' });
  const refused = async (recipe: ConsumerFault): Promise<unknown> =>
    bench.inject(recipe).catch((error: unknown) => (error instanceof Error ? error.message : error));

  expect(
    await Promise.all([
      refused({ kind: 'consumer.silent', ...noAcks }),
      refused({ kind: 'consumer.nak', ...once }),
      refused({ kind: 'consumer.slow', ...patient, workMs: 5_000 }),
      refused({ kind: 'consumer.poison', ...filtered, subject: 'jobs.other' }),
      refused({ kind: 'consumer.poison', ...filtered, subject: 'others.new' }),
      refused({ kind: 'consumer.poison', ...filtered, subject: 'jobs.*' }),
      refused({ kind: 'consumer.silent', stream: STREAM, consumer: 'nobody' }),
    ]),
  ).toEqual([
    'A client that never acks is not possible: no-acks works without acks.',
    'A client that naks is not possible: once never redelivers, because max_deliver is 1.',
    'A client slower than ack_wait is not possible: work of 5.0 s is within the ack_wait of patient, 30.0 s.',
    'A poison message is not possible: filtered does not get jobs.other.',
    'A poison message is not possible: JOBS does not store others.new.',
    'A poison message is not possible: jobs.* has wildcards, but you can publish only to one subject.',
    'The server refused information on JOBS > nobody: the consumer does not exist (10014).',
  ]);
  expect(bench.injector.set).toEqual([]);
});

test('a consumer fault ends after its time limit', async () => {
  const aim = await consumer('bounded');

  const { id, facts } = await bench.inject({ kind: 'consumer.nak', ...aim }, { boundMs: 1_000 });

  const ended = await healedOf(id);
  expect(ended).toMatchObject({ endedBy: 'bound', healed: { state: 'proved' } });
  const { connections } = await bench.context.ask('n1').connz();
  expect(connections.map(({ name }) => name)).not.toContain(facts['connection']);
});
