import { fork } from 'node:child_process';
import { once } from 'node:events';
import { jetstream, jetstreamManager, type JetStreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { builtEntry, startTestCluster, until, type TestCluster } from '#broker/testing/index.ts';
import { NO_LOGIN } from '../login/index.ts';
import { launchLoad, NO_FIGURES, type LoadEnd, type LoadHandle } from './index.ts';
import type { AckGap, LoadFigures, LoadPlan } from './model/load.ts';

const ENTRY = builtEntry('load');

interface WatchedLoad extends AsyncDisposable {
  handle: LoadHandle;
  figures(): LoadFigures;
  gaps: { change: 'opened' | 'closed'; gap: AckGap }[];
  /** The gaps that status messages reported as still open, one entry per such message. */
  openGaps: AckGap[];
  ends: LoadEnd[];
}

function loadOn(cluster: TestCluster, runId: string, plan: LoadPlan): WatchedLoad {
  let figures: LoadFigures = NO_FIGURES;
  const gaps: WatchedLoad['gaps'] = [];
  const openGaps: AckGap[] = [];
  const ends: LoadEnd[] = [];
  const handle = launchLoad({
    entry: ENTRY,
    runId,
    plan,
    servers: cluster.nodes.map((node, i) => ({ node, url: cluster.urls[i] ?? '' })),
    login: NO_LOGIN,
    onStatus: (reported, openGap) => {
      figures = reported;
      if (openGap) openGaps.push(openGap);
    },
    onGap: (change, gap) => gaps.push({ change, gap }),
    onEnd: (end) => ends.push(end),
  });
  return {
    handle,
    gaps,
    openGaps,
    ends,
    figures: () => figures,
    [Symbol.asyncDispose]: async () => {
      if (ends.length === 0) handle.kill();
      await until('the load process to end', () => ends.length > 0);
    },
  };
}

async function addStream(cluster: TestCluster, config: { name: string; num_replicas: number; max_bytes?: number }) {
  const jsm = await jetstreamManager(await cluster.connect(), { timeout: 10_000 });
  const discard = config.max_bytes === undefined ? {} : { discard: 'new' as const };
  const info = await jsm.streams.add({ ...config, ...discard, subjects: ['orders.>'] });
  return { jsm, leader: info.cluster?.leader ?? 'n1' };
}

/**
 * Reads the stream, and returns the message number from the `Nats-Msg-Id` of each message of this run. A message that
 * was stored twice appears twice.
 */
async function storedIds(cluster: TestCluster, jsm: JetStreamManager, runId: string): Promise<number[]> {
  const { state } = await jsm.streams.info('ORDERS');
  const client = jetstream(await cluster.connect());
  // Retries, because only the meta leader can create a consumer, and the meta group may still be electing one after the
  // stream has a leader.
  const consumer = await until('ORDERS can be read', () => client.consumers.get('ORDERS'));
  const ids: number[] = [];
  for await (const message of await consumer.consume({ max_messages: 5_000 })) {
    const [run, seq] = (message.headers?.get('Nats-Msg-Id') ?? '').split('-');
    if (run === runId) ids.push(Number(seq));
    if (message.seq >= state.last_seq) break;
  }
  return ids;
}

const oneTo = (n: number) => Array.from({ length: n }, (_, i) => i + 1);

test('every message is stored once with its own id and size', async () => {
  await using cluster = await startTestCluster();
  const { jsm } = await addStream(cluster, { name: 'ORDERS', num_replicas: 3 });
  await using load = loadOn(cluster, 'rate', {
    stream: 'ORDERS',
    subjects: ['orders.a', 'orders.b'],
    rate: 500,
    size: 64,
  });

  await until('1,000 acks', () => load.figures().acked >= 1_000);
  const { figures, failure } = await load.handle.stop();

  expect(failure).toBeNull();
  expect(figures).toMatchObject({ failed: 0, indeterminate: 0, inFlight: 0 });
  expect((await storedIds(cluster, jsm, 'rate')).toSorted((a, b) => a - b)).toEqual(oneTo(figures.acked));
  const first = await jsm.streams.getMessage('ORDERS', { seq: 1 });
  expect(first?.data).toHaveLength(64);
  expect(first?.header.get('Nats-Msg-Id')).toBe('rate-1');
});

test.concurrent('a killed stream leader causes a gap until the election, and no message is lost', async () => {
  await using cluster = await startTestCluster();
  const { jsm, leader } = await addStream(cluster, { name: 'ORDERS', num_replicas: 3 });
  const other = cluster.nodes.find((node) => node !== leader) ?? 'n1';
  await using load = loadOn(cluster, 'kill', {
    stream: 'ORDERS',
    subjects: ['orders.a'],
    rate: 200,
    size: 64,
    node: other,
  });
  await until('acks on the chosen node', () => load.figures().acked > 200 && load.figures().node === other);

  await cluster.kill(leader);
  // Recognises the election's gap by its length, because a busy machine causes short gaps too. The election begins more
  // than 3 s after the kill.
  const ofElection = ({ gap }: { gap: AckGap }) => gap.lengthMs > 3_000;
  const { gap } = await until('the gap to close', () =>
    load.gaps.find((reported) => reported.change === 'closed' && ofElection(reported)),
  );
  const before = load.figures().acked;
  await until('acks after the election', () => load.figures().acked > before + 200);
  const { figures } = await load.handle.stop();

  const reported = load.openGaps.filter(({ startedAt }) => startedAt === gap.startedAt).map(({ lengthMs }) => lengthMs);
  expect(reported.length).toBeGreaterThan(1);
  expect(reported).toEqual(reported.toSorted((a, b) => a - b));
  expect(figures).toMatchObject({ failed: 0, indeterminate: 0, inFlight: 0 });
  // Every message has an ack, and none is stored twice: the stream has exactly the acked ids.
  expect((await storedIds(cluster, jsm, 'kill')).toSorted((a, b) => a - b)).toEqual(oneTo(figures.acked));
  expect(figures.duplicates).toBeLessThanOrEqual(figures.retries);
});

test.concurrent('the load client moves to another node when its node freezes', async () => {
  await using cluster = await startTestCluster();
  const { leader } = await addStream(cluster, { name: 'ORDERS', num_replicas: 3 });
  const other = cluster.nodes.find((node) => node !== leader) ?? 'n1';
  await using load = loadOn(cluster, 'freeze', {
    stream: 'ORDERS',
    subjects: ['orders.a'],
    rate: 50,
    size: 8,
    node: other,
  });
  await until('acks', () => load.figures().acked > 50);

  await cluster.cluster.pauseNode(other, null);
  await until('another node', () => ![null, other].includes(load.figures().node));
  await until('the gap to close', () => load.gaps.some((g) => g.change === 'closed'));
  // Stops the load before resuming the node. A resumed node can start an election, which would last longer than `stop`
  // waits for acks.
  const { figures } = await load.handle.stop();
  await cluster.cluster.resumeNode(other, null);

  expect(figures).toMatchObject({ failed: 0, indeterminate: 0 });
});

test('counts the messages that a full stream refuses as failed, and reports a gap', async () => {
  await using cluster = await startTestCluster({ servers: 1 });
  await addStream(cluster, { name: 'ORDERS', num_replicas: 1, max_bytes: 20_000 });
  await using load = loadOn(cluster, 'full', { stream: 'ORDERS', subjects: ['orders.a'], rate: 200, size: 500 });

  await until('refusals', () => load.figures().failed > 50);
  await until('the gap', () => load.gaps.at(-1)?.change === 'opened');
  const { figures } = await load.handle.stop();

  expect(figures.acked).toBeGreaterThan(10);
  expect(figures.indeterminate).toBe(0);
  expect(figures.lastError).toMatch(/maximum bytes exceeded \(10077\)/);
  expect(load.gaps.slice(-2).map((g) => g.change)).toEqual(['opened', 'closed']);
});

test('pauses, and resumes without a gap or a burst of messages', async () => {
  await using cluster = await startTestCluster({ servers: 1 });
  await addStream(cluster, { name: 'ORDERS', num_replicas: 1 });
  await using load = loadOn(cluster, 'pause', { stream: 'ORDERS', subjects: ['orders.a'], rate: 100, size: 8 });
  await until('acks', () => load.figures().acked > 20);

  load.handle.pause();
  const pausedAt = performance.now();
  await until('quiet', () => load.figures().ackedPerSecond === 0);
  const paused = load.figures().acked;
  const resumedAt = performance.now();
  load.handle.resume();
  await until('acks again', () => load.figures().acked > paused);
  const due = (100 * (performance.now() - resumedAt)) / 1_000;
  const resumed = load.figures().acked;
  await load.handle.stop();

  expect(resumed - paused).toBeLessThan(due + 60);
  expect(load.gaps.filter(({ gap }) => gap.lengthMs >= resumedAt - pausedAt)).toEqual([]);
});

test('stop waits for open acks and counts the missing ones as indeterminate', async () => {
  await using cluster = await startTestCluster({ servers: 1 });
  await addStream(cluster, { name: 'ORDERS', num_replicas: 1 });
  await using load = loadOn(cluster, 'stop', { stream: 'ORDERS', subjects: ['orders.a'], rate: 100, size: 8 });
  await until('acks', () => load.figures().acked > 20);

  await cluster.cluster.pauseNode('n1', null);
  await until('unanswered messages', () => load.figures().inFlight > 20);
  const asked = performance.now();
  const { figures } = await load.handle.stop();
  await cluster.cluster.resumeNode('n1', null);

  expect(performance.now() - asked).toBeGreaterThan(4_500);
  expect(figures.inFlight).toBe(0);
  expect(figures.indeterminate).toBeGreaterThan(20);
});

test('keeps the last figures of a load process that dies', async () => {
  await using cluster = await startTestCluster({ servers: 1 });
  await addStream(cluster, { name: 'ORDERS', num_replicas: 1 });
  await using load = loadOn(cluster, 'death', { stream: 'ORDERS', subjects: ['orders.a'], rate: 100, size: 8 });
  await until('acks', () => load.figures().acked > 20);

  process.kill(load.handle.pid, 'SIGKILL');
  const end = await until('the end', () => load.ends[0]);

  expect(end.failure).toMatch(/ended by itself \(signal SIGKILL/);
  expect(end.figures).toMatchObject({ inFlight: 0, acked: load.figures().acked });
});

test('load that starts while no node answers begins as soon as one does', async () => {
  await using cluster = await startTestCluster({ servers: 1 });
  await addStream(cluster, { name: 'ORDERS', num_replicas: 1 });
  await cluster.cluster.stopNode('n1', null);
  await cluster.waitForState('n1', 'stopped');
  await using load = loadOn(cluster, 'early', { stream: 'ORDERS', subjects: ['orders.a'], rate: 20, size: 8 });
  await until('messages that wait', () => load.figures().inFlight > 5);

  await cluster.cluster.startNode('n1', null);
  await until('acks', () => load.figures().acked > 20);
  const { figures } = await load.handle.stop();

  expect(figures).toMatchObject({ failed: 0, indeterminate: 0, node: 'n1' });
});

test('the load process exits when its parent disconnects', async () => {
  const child = fork(ENTRY, [], { execArgv: [], stdio: ['ignore', 'ignore', 'ignore', 'ipc'] });
  const servers = [{ node: 'n1', url: 'nats://127.0.0.1:1' }];
  const plan = { stream: 'ORDERS', subjects: ['orders.a'], rate: 20, size: 8 };
  child.send({ t: 'start', runId: 'orphan', plan, servers, login: {} });
  await once(child, 'message');

  child.disconnect();

  expect(await once(child, 'exit')).toEqual([0, null]);
});
