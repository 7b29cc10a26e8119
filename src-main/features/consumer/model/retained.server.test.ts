import { AckPolicy, jetstream, jetstreamManager, type ConsumerInfo, type RetentionPolicy } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { fateAfter, type InterestedConsumer, type InterestChange, type StoredMessage } from './retained.ts';

const lab = forAllTests(() => startTestCluster());
const connection = forAllTests(() => connect({ servers: lab.urls, maxReconnectAttempts: -1 }));

/*
 * Compares the predictions of `fateAfter` with what real servers delete. The test creates random streams, lets their
 * consumers work, and then changes one consumer. It restarts the servers, because some messages stay until then.
 */
const SUBJECTS = ['a', 'b', 'c'];
const RUNS = Number(process.env['JETLAB_SITUATIONS'] ?? 30);
const AT_ONCE = 6;
const TIMEOUT = { timeout: 20_000 };

const some = fc.subarray(SUBJECTS, { minLength: 1 });
const publish = fc.record({ does: fc.constant('publish' as const), subject: fc.constantFrom(...SUBJECTS) });
const work = fc.record({
  does: fc.constantFrom('ack', 'ack', 'nak', 'term', 'leave', 'give up'),
  who: fc.nat(2),
  count: fc.integer({ min: 1, max: 3 }),
});
const Situation = fc.record({
  retention: fc.constantFrom('workqueue' as const, 'interest' as const),
  filters: fc.array(some, { minLength: 1, maxLength: 3 }),
  steps: fc.array(fc.oneof(publish, publish, work), { minLength: 6, maxLength: 14 }),
  change: fc.constantFrom('filter' as const, 'filter' as const, 'remove' as const, 'reset' as const),
  who: fc.nat(2),
  /** An election makes the server check the consumer's messages before the change. */
  elects: fc.boolean(),
  next: some,
  to: fc.integer({ min: 1, max: 12 }),
});
type Situation = typeof Situation extends fc.Arbitrary<infer T> ? T : never;

test('a change of a consumer deletes the messages that the rule names, and no others', async () => {
  const situations = (await fc.sample(Situation, { numRuns: RUNS })).entries();
  const played: Awaited<ReturnType<typeof play>>[] = [];
  await Promise.all(
    Array.from({ length: AT_ONCE }, async () => {
      for (const [i, situation] of situations) played.push(await play(`S${i}`, situation));
    }),
  );
  await lab.cluster.stop(null);
  await lab.cluster.start();
  for (const { stream } of played)
    await until(`a leader of ${stream}`, () => stepDown(`STREAM.LEADER.STEPDOWN.${stream}`));

  const wrong = async ({ stream, before, fate, label }: (typeof played)[number]) => {
    const left = new Set((await messagesOf(stream)).map(({ seq }) => seq));
    const others = before.filter((message) => fate(message) === (left.has(message.seq) ? 'deleted' : 'kept'));
    return others.map((other) => `${label}: ${other.seq} ${other.subject} is not ${fate(other)}`);
  };
  for (const item of played) await until(item.label, async () => (await wrong(item)).length === 0);
  expect((await Promise.all(played.map(wrong))).flat()).toEqual([]);
  const fates = played.flatMap(({ before, fate }) => before.map(fate));
  // Guards against a test that passes because the prediction is always unknown.
  expect(fates.filter((fate) => fate === 'unknown').length).toBeLessThan(fates.length / 4);
  expect(fates.filter((fate) => fate === 'deleted').length).toBeGreaterThan(RUNS / 6);
});

async function play(stream: string, options: Situation) {
  const manager = await jetstreamManager(connection, TIMEOUT);
  const client = jetstream(connection, TIMEOUT);
  await manager.streams.add({
    name: stream,
    subjects: [`${stream}.*`],
    num_replicas: 3,
    retention: options.retention as RetentionPolicy,
  });
  const consumers = ownFilters(options).map((filters, i) => ({
    name: `c${i}`,
    filters: filters.map((filter) => `${stream}.${filter}`),
  }));
  for (const { name, filters } of consumers)
    await manager.consumers.add(stream, {
      durable_name: name,
      filter_subjects: filters,
      max_deliver: 2,
      ack_wait: 600e9,
      ack_policy: AckPolicy.Explicit,
    });
  for (const step of options.steps) {
    if (step.does === 'publish') {
      await client.publish(`${stream}.${step.subject}`, 'x', TIMEOUT);
      continue;
    }
    const consumer = await client.consumers.get(stream, `c${step.who % consumers.length}`);
    // To make the server give up on a message, fetch three times. max_deliver is 2, and the server gives up only at the
    // pull after the last delivery.
    for (let times = step.does === 'give up' ? 3 : 1; times > 0; times -= 1) {
      for await (const message of await consumer.fetch({ max_messages: step.count, expires: 1_000 })) {
        if (step.does === 'ack') await message.ackAck();
        else if (step.does === 'term') message.term();
        else if (step.does !== 'leave') message.nak();
      }
    }
  }
  await connection.flush();
  const before = await messagesOf(stream);
  const infos = await until('the figures stand still', async () => {
    const read = () => Promise.all(consumers.map(({ name }) => manager.consumers.info(stream, name)));
    const [first, second] = [await read(), await read()];
    return JSON.stringify(first.map(figures)) === JSON.stringify(second.map(figures)) ? second : null;
  });
  const keepers = infos.map((info, i) => toInterestedConsumer(info, consumers[i]?.filters ?? [], before));
  const keeper = keepers[options.who % keepers.length] as InterestedConsumer;
  if (options.elects) await electAgain(stream, keeper.name);
  const change = changeOf(options, keeper, keepers, stream);
  const { last_seq: lastSeq } = (await manager.streams.info(stream)).state;
  if (change.kind === 'filter')
    await manager.consumers.update(stream, keeper.name, { filter_subjects: [...change.filters] });
  else if (change.kind === 'remove') await manager.consumers.delete(stream, keeper.name);
  else await connection.request(`$JS.API.CONSUMER.RESET.${stream}.${keeper.name}`, `{"seq":${change.to}}`, TIMEOUT);
  const fate = fateAfter({ retention: options.retention, lastSeq, keepers }, change);
  return { stream, before, fate, label: JSON.stringify({ retention: options.retention, keepers, change }) };
}

/** Asks a leader to step down. Returns `false` while there is none. */
function stepDown(api: string): Promise<boolean> {
  return connection.request(`$JS.API.${api}`, '', { timeout: 2_000 }).then(
    (answer) => answer.json<{ success?: boolean }>().success === true,
    () => false,
  );
}

async function electAgain(stream: string, consumer: string): Promise<void> {
  const { consumers } = await jetstreamManager(connection, { timeout: 2_000 });
  await until(`${consumer} steps down`, () => stepDown(`CONSUMER.LEADER.STEPDOWN.${stream}.${consumer}`));
  await until(`a leader of ${consumer}`, () =>
    consumers.info(stream, consumer).then(
      ({ cluster }) => cluster?.leader,
      () => null,
    ),
  );
}

/**
 * Returns each consumer's filters. For a work queue, where filters must not overlap, drops those that an earlier
 * consumer has.
 */
function ownFilters({ retention, filters }: Situation): string[][] {
  if (retention === 'interest') return filters;
  const taken = new Set<string>();
  return filters.flatMap((wanted) => {
    const own = wanted.filter((item) => !taken.has(item));
    for (const item of own) taken.add(item);
    return own.length === 0 ? [] : [own];
  });
}

function changeOf(
  options: Situation,
  { name, filters }: InterestedConsumer,
  keepers: readonly InterestedConsumer[],
  stream: string,
): InterestChange {
  if (options.change === 'remove') return { kind: 'remove', name };
  if (options.change === 'reset') return { kind: 'reset', name, to: options.to };
  const others = keepers.filter((keeper) => keeper.name !== name).flatMap((keeper) => keeper.filters);
  const next = options.next
    .map((item) => `${stream}.${item}`)
    .filter((item) => options.retention === 'interest' || !others.includes(item));
  return { kind: 'filter', name, filters: next.length === 0 ? filters : next };
}

const figures = ({ delivered, ack_floor, num_ack_pending, num_redelivered, num_pending }: ConsumerInfo) => [
  delivered.stream_seq,
  ack_floor.stream_seq,
  num_ack_pending,
  num_redelivered,
  num_pending,
];

function toInterestedConsumer(
  info: ConsumerInfo,
  filters: readonly string[],
  stored: readonly StoredMessage[],
): InterestedConsumer {
  const delivered = info.delivered.stream_seq;
  return {
    name: info.name,
    filters,
    delivered,
    ackFloor: info.ack_floor.stream_seq,
    inFlight: info.num_ack_pending,
    redelivered: info.num_redelivered,
    next: stored.find(({ seq, subject }) => seq > delivered && filters.includes(subject))?.seq ?? null,
  };
}

async function messagesOf(stream: string): Promise<StoredMessage[]> {
  const manager = await jetstreamManager(connection, TIMEOUT);
  const { state } = await manager.streams.info(stream, { deleted_details: true });
  const gone = new Set(state.deleted);
  const all: StoredMessage[] = [];
  for (let seq = Math.max(1, state.first_seq); seq <= state.last_seq; seq += 1) {
    const found = gone.has(seq) ? null : await manager.streams.getMessage(stream, { seq });
    if (found !== null) all.push({ seq, subject: found.subject });
  }
  return all;
}
