import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { Identities } from '#broker/experiment/client/identity.ts';
import { runClock } from '#broker/experiment/client/run-clock.ts';
import { RunPublisher } from '#broker/experiment/client/run-publisher.ts';
import { OperationLog } from '#broker/experiment/history/operations.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { spread } from './statistics.ts';

const SIZE = 128;
const WINDOW = 1_000;
/**
 * The requested publish rate. It is more than a cluster on one machine can store, so only the window of pending acks
 * limits the actual rate.
 */
const RATE = 200_000;
const STREAM = 'BENCH';

/**
 * Compares the highest constant rate of an experiment's publisher, which records every operation, with that of the
 * plain client. Both use one connection to the leader of a stream with three replicas, in alternating rounds on one
 * cluster.
 */
export async function loadGenerator({ rounds, messages }: { rounds: number; messages: number }): Promise<object> {
  await using lab = await startTestCluster();
  const bare: number[] = [];
  const kept: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    bare.push(await onFreshStream(lab.urls, (url) => bareRound(url, messages, round)));
    kept.push(await onFreshStream(lab.urls, (url) => keptRound(url, messages, round)));
  }
  return {
    messages,
    bytes: SIZE,
    window: WINDOW,
    perSecond: { bareClient: spread(bare, 0), withBookkeeping: spread(kept, 0) },
    ratioByRound: spread(
      kept.map((rate, i) => rate / (bare[i] ?? Number.NaN)),
      2,
    ),
    wanted: 'ratio ≥ 0.8',
  };
}

/** Creates a new stream, and runs `round` with the client URL of the stream's leader. */
async function onFreshStream(urls: string[], round: (url: string) => Promise<number>): Promise<number> {
  const connection = await connect({ servers: urls });
  try {
    const manager = await jetstreamManager(connection);
    const info = await manager.streams.add({ name: STREAM, subjects: ['bench'], num_replicas: 3 });
    const leader = Number(info.cluster?.leader?.slice(1)) - 1;
    const rate = await round(urls[leader] ?? urls[0] ?? '');
    await manager.streams.delete(STREAM);
    return rate;
  } finally {
    await connection.close();
  }
}

async function bareRound(url: string, messages: number, round: number): Promise<number> {
  const connection = await connect({ servers: [url], ignoreClusterUpdates: true });
  const js = jetstream(connection);
  const payload = new Uint8Array(SIZE);
  const startedAt = performance.now();
  let sent = 0;
  const worker = async (): Promise<void> => {
    while (sent < messages) {
      sent += 1;
      await js.publish('bench', payload, { timeout: 20_000, msgID: `${round}.${sent}` });
    }
  };
  await Promise.all(Array.from({ length: WINDOW }, worker));
  const seconds = (performance.now() - startedAt) / 1_000;
  await connection.close();
  return messages / seconds;
}

async function keptRound(url: string, messages: number, round: number): Promise<number> {
  const startedAt = Date.now();
  const runId = `b${round}`;
  const publisher = new RunPublisher({
    job: {
      name: 'p1',
      index: 0,
      login: NO_LOGIN,
      seed: 1,
      node: null,
      stays: true,
      subjects: [0],
      subjectTexts: ['bench'],
      rate: RATE,
      size: SIZE,
      window: WINDOW,
      ids: 'own',
      retries: 'until-acked',
      attempt: 20_000,
      patience: 60_000,
    },
    urls: [url],
    runId,
    identities: new Identities(runId),
    log: new OperationLog(),
    clock: runClock(startedAt),
    onTaken: () => undefined,
    onAck: () => undefined,
    onNode: () => undefined,
    onRepeated: () => undefined,
  });
  await publisher.start();
  const begun = performance.now();
  await until('every message is acked', () => publisher.figures.acked >= messages, { withinMs: 120_000, everyMs: 2 });
  const rate = publisher.figures.acked / ((performance.now() - begun) / 1_000);
  await publisher.stop();
  return rate;
}
