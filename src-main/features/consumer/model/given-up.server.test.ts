import { AckPolicy, jetstream, jetstreamManager, type RetentionPolicy } from '@nats-io/jetstream';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { givenUp } from './given-up.ts';

const lab = forAllTests(() => startTestCluster());
const connection = forAllTests(() => lab.connect());

/*
 * Tests `givenUp` on `RUNS` random consumers, which ack, nak, terminate, hold and lose messages, with and without a
 * filter. The estimate from the counters must agree with the advisories that the server sends for the messages that
 * reach max_deliver.
 */
const RUNS = 60;
const AT_ONCE = 6;
const TIMEOUT = { timeout: 20_000 };

const count = fc.integer({ min: 1, max: 3 });
const Situation = fc.record({
  retention: fc.constantFrom('limits' as const, 'limits' as const, 'workqueue' as const, 'interest' as const),
  num_replicas: fc.constantFrom(1, 3),
  max_msgs: fc.constantFrom(-1, -1, 6),
  max_deliver: fc.constantFrom(1, 2, 3, 5, -1),
  isFiltered: fc.boolean(),
  steps: fc.array(
    fc.oneof(
      fc.record({ does: fc.constantFrom('publish own', 'publish other'), count }),
      fc.record({ does: fc.constantFrom('ack', 'nak', 'nak', 'nak', 'term', 'leave', 'delete'), count }),
    ),
    { minLength: 8, maxLength: 18 },
  ),
});
type Situation = typeof Situation extends fc.Arbitrary<infer T> ? T : never;

test('the figures of a consumer never accuse it of more messages than it gave up, nor of fewer', async () => {
  const advised = new Map<string, Set<number>>();
  connection.subscribe('$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>', {
    callback(_, message) {
      const { stream, stream_seq: seq } = message.json<{ stream: string; stream_seq: number }>();
      advised.set(stream, (advised.get(stream) ?? new Set()).add(seq));
    },
  });
  const situations = (await fc.sample(Situation, { numRuns: RUNS })).entries();
  const found = { exact: 0, some: 0 };
  const play = async (): Promise<void> => {
    for (const [i, situation] of situations) {
      const stream = `G${i}`;
      const acked = await work(stream, situation);
      const reported = JSON.stringify(situation);
      const { real, said } = await until(
        reported,
        async () => {
          const stored = await storedIn(stream);
          const manager = await jetstreamManager(connection, TIMEOUT);
          const figures = await manager.consumers.info(stream, 'c');
          // Do not count given-up messages that were deleted from the stream, because the server's counters drop them
          // too. With max_deliver 1, count them anyway: no counter then shows how many given-up messages are still
          // stored.
          const isThere = (seq: number) => situation.max_deliver === 1 || stored.has(seq);
          const gone = [...(advised.get(stream) ?? [])].filter((seq) => isThere(seq) && !acked.has(seq));
          const judged = givenUp(situation, figures);
          const fits = judged.least <= gone.length && gone.length <= (judged.most ?? Infinity);
          return fits ? { real: gone.length, said: judged } : null;
        },
        { withinMs: 15_000 },
      );
      found.exact += Number(said.least === said.most);
      found.some += Number(real > 0);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, play));

  // Guards against a test that passes because the estimate is always unknown or zero.
  expect(found.exact).toBeGreaterThan(RUNS / 2);
  expect(found.some).toBeGreaterThan(RUNS / 10);
});

/** Creates the stream and its consumer, runs the random steps, and returns the sequences of the acked messages. */
async function work(stream: string, options: Situation): Promise<Set<number>> {
  const manager = await jetstreamManager(connection, TIMEOUT);
  const client = jetstream(connection, TIMEOUT);
  const { num_replicas, max_msgs, max_deliver } = options;
  const retention = options.retention as RetentionPolicy;
  await manager.streams.add({ name: stream, subjects: [`${stream}.*`], retention, num_replicas, max_msgs });
  await manager.consumers.add(stream, {
    durable_name: 'c',
    ack_policy: AckPolicy.Explicit,
    max_deliver,
    ack_wait: 600e9,
    ...(options.isFiltered ? { filter_subject: `${stream}.own` } : {}),
  });
  const consumer = await client.consumers.get(stream, 'c');
  const acked = new Set<number>();
  for (const { does, count: times } of options.steps) {
    if (does.startsWith('publish')) {
      for (let i = 0; i < times; i += 1) await client.publish(does.replace('publish ', `${stream}.`), 'x', TIMEOUT);
    } else if (does === 'delete') {
      const { state } = await manager.streams.info(stream);
      if (state.messages > 0) await manager.streams.deleteMessage(stream, state.first_seq).catch(() => undefined);
    } else {
      for await (const message of await consumer.fetch({ max_messages: times, expires: 1_000 })) {
        if (does === 'ack') {
          await message.ackAck();
          acked.add(message.seq);
        } else if (does === 'nak') message.nak();
        else if (does === 'term') message.term();
      }
    }
  }
  await connection.flush();
  return acked;
}

async function storedIn(stream: string): Promise<Set<number>> {
  const manager = await jetstreamManager(connection, TIMEOUT);
  const { state } = await manager.streams.info(stream, { deleted_details: true });
  const gone = new Set(state.deleted);
  const all = Array.from({ length: state.last_seq }, (_, i) => i + 1);
  return new Set(all.filter((seq) => seq >= state.first_seq && !gone.has(seq)));
}
