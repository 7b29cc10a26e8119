import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { spread } from './statistics.ts';

/** How many requests run in parallel when the streams and consumers are created. */
const AT_ONCE = 32;

/**
 * Measures how soon a newly opened screen has the complete list of streams, and of all their consumers. The baseline is
 * a bare client, which queries the API page by page and stream by stream.
 */
export async function lists(options: { streams: number; consumers: number; rounds: number }): Promise<object> {
  const workspace = await mkdtemp(join(tmpdir(), 'jetlab-lists-'));
  try {
    await using lab = await TestCore.ready({ workspace });
    const connection = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
    await makeStreams(connection, options);
    // A warm-up run, to simulate an app that has been open for a while and has already polled the nodes.
    await listed(lab, options);
    const shown: number[] = [];
    const consumers: number[] = [];
    const bare: number[] = [];
    for (let round = 0; round < options.rounds; round += 1) {
      const times = await listed(lab, options);
      shown.push(times.streamsMs);
      consumers.push(times.consumersMs);
      bare.push(await listedByClient(connection, options));
    }
    await connection.close();
    return {
      streams: options.streams,
      consumers: options.consumers,
      streamsListedMs: spread(shown),
      consumersListedMs: spread(consumers),
      bareClientMs: spread(bare),
      wanted: 'both < 1,000 ms',
    };
  } finally {
    await rm(workspace, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** Creates memory streams, and distributes the consumers evenly over them. */
export async function makeStreams(
  connection: NatsConnection,
  options: { streams: number; consumers: number },
): Promise<void> {
  const perStream = Math.ceil(options.consumers / options.streams);
  const jobs: (() => Promise<void>)[] = [];
  const manager = await jetstreamManager(connection, { timeout: 60_000 });
  for (let s = 0; s < options.streams; s += 1) {
    const name = `S${s}`;
    jobs.push(async () => {
      await manager.streams.add({ name, subjects: [`s${s}.>`], storage: 'memory', num_replicas: 1 });
      for (let c = 0; c < perStream && s * perStream + c < options.consumers; c += 1) {
        await manager.consumers.add(name, { durable_name: `c${c}`, ack_policy: 'explicit' });
      }
    });
  }
  await Promise.all(
    Array.from({ length: AT_ONCE }, async () => {
      for (let job = jobs.pop(); job !== undefined; job = jobs.pop()) await job();
    }),
  );
}

/** Subscribes to the lists of streams and of consumers, and returns the milliseconds until each is complete. */
async function listed(lab: TestCore, options: { streams: number; consumers: number }) {
  const startedAt = performance.now();
  const whenWhole = <T>(watch: (notify: (list: T[]) => void) => () => void, count: number): Promise<number> => {
    let at: number | null = null;
    const stop = watch((list) => {
      if (list.length >= count) at ??= performance.now() - startedAt;
    });
    return until('the list is whole', () => at, { withinMs: 120_000, everyMs: 2 }).finally(stop);
  };
  const [streamsMs, consumersMs] = await Promise.all([
    whenWhole<StreamSummary>((notify) => lab.host.watch('stream.list', null, notify), options.streams),
    whenWhole<ConsumerSummary>(
      (notify) => lab.host.watch('consumer.list', { stream: null }, notify),
      options.consumers,
    ),
  ]);
  return { streamsMs, consumersMs };
}

async function listedByClient(connection: NatsConnection, options: { consumers: number }): Promise<number> {
  const manager = await jetstreamManager(connection, { checkAPI: false, timeout: 30_000 });
  const startedAt = performance.now();
  let consumers = 0;
  const names: string[] = [];
  for await (const stream of manager.streams.list()) names.push(stream.config.name);
  await Promise.all(
    names.map(async (name) => {
      for await (const _ of manager.consumers.list(name)) consumers += 1;
    }),
  );
  if (consumers < options.consumers) throw new Error(`${consumers} of ${options.consumers} consumers`);
  return performance.now() - startedAt;
}
