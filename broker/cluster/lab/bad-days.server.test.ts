import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { DEFAULT_BACK_OFF } from './back-off.ts';
import { STOP_LADDER } from './stop-ladder.ts';

/** Back-off as in the app, but with waits of milliseconds. */
const QUICK_BACK_OFF = { ...DEFAULT_BACK_OFF, delaysMs: [5, 10, 20, 40] };

test('fails to start with the FTL message when another process takes a port', async () => {
  await using lab = await startTestCluster({ servers: 1, start: false, timings: { backOff: QUICK_BACK_OFF } });
  const squatter = createServer().listen(lab.ports('n1').directClient, '127.0.0.1');
  await once(squatter, 'listening');

  const start = lab.cluster.start('app');

  await expect(start).rejects.toMatchObject({
    code: 'node-exited-at-start',
    details: { node: 'n1', exitCode: 1, fatal: expect.stringContaining('address already in use') },
  });
  expect(lab.state('n1')).toMatchObject({ at: 'crashed', fatal: expect.stringContaining('listening on port') });
  squatter.close();
});

test('fails to start with the FTL message when the store cannot be written', async () => {
  await using lab = await startTestCluster({ servers: 1, start: false, timings: { backOff: QUICK_BACK_OFF } });
  await mkdir(join(lab.dir, 'n1', 'store'), { recursive: true });
  // Put a file where the server expects its folder. A read-only folder would not stop a server that runs as root.
  await writeFile(join(lab.dir, 'n1', 'store', 'jetstream'), '');

  const steps: string[] = [];
  lab.cluster.onBootStep((step) => steps.push(`${step.id} ${step.state} ${step.evidence}`));

  await expect(lab.cluster.start('app')).rejects.toMatchObject({ code: 'node-exited-at-start' });
  const fatal = "Can't start JetStream: storage directory is not a directory";
  expect(lab.state('n1')).toMatchObject({ at: 'crashed', exitCode: 1, fatal });
  // Ignore the id of the boot step that failed. The id varies, because the node may or may not answer on its monitor
  // port before it stops.
  expect(steps.at(-1)?.replace(/^[\w-]+ /, '')).toBe(`failed n1 stopped while it was starting: ${fatal}`);
});

test('a start can accept a node that only a damaged stream keeps from being ready', async () => {
  await using lab = await startTestCluster({ servers: 1, start: false, timings: { bootMs: 0 } });
  await mkdir(join(lab.dir, 'n1', 'store', 'jetstream', 'LAB', 'streams', 'DAMAGED'), { recursive: true });
  await expect(lab.cluster.start('app', { acceptsUnhealthy: true })).rejects.toMatchObject({
    code: 'not-ready-in-time',
  });
  await until('the node names the stream', () => JSON.stringify(lab.state('n1')).includes('DAMAGED'));

  await expect(lab.cluster.start('app')).rejects.toMatchObject({ code: 'not-ready-in-time' });
  expect(await lab.cluster.start('app', { acceptsUnhealthy: true })).toMatchObject({
    unhealthy: [{ node: 'n1', reason: expect.stringContaining('DAMAGED') }],
  });
});

test.skipIf(process.getuid?.() === 0 || process.platform === 'win32')('cannot start in a read-only store', async () => {
  await using lab = await startTestCluster({ servers: 1, start: false, timings: { backOff: QUICK_BACK_OFF } });
  const store = join(lab.dir, 'n1', 'store');
  await mkdir(store, { recursive: true });
  await chmod(store, 0o500);

  await expect(lab.cluster.start('app')).rejects.toMatchObject({ code: 'node-exited-at-start' });
  await chmod(store, 0o700);
});

test('stops restarting after five crashes, keeps the data, and starts again when asked', async () => {
  await using lab = await startTestCluster({ servers: 1, start: false, timings: { backOff: QUICK_BACK_OFF } });
  const kept = join(lab.dir, 'n1', 'store', 'kept');
  await mkdir(join(lab.dir, 'n1', 'store'), { recursive: true });
  await writeFile(kept, 'data');
  await writeFile(join(lab.dir, 'n1', 'store', 'jetstream'), '');
  const waits: (number | null)[] = [];
  lab.cluster.onState((_, state) => {
    if (state.at === 'crashed') waits.push(state.retryAt === null ? null : state.retryAt - state.since);
  });

  await expect(lab.cluster.start('app')).rejects.toMatchObject({ code: 'node-exited-at-start' });

  expect(waits).toEqual([5, 10, 20, 40, null]);
  expect(lab.state('n1')).toMatchObject({ at: 'crashed', crashes: 5, retryAt: null });
  await rm(join(lab.dir, 'n1', 'store', 'jetstream'));
  await lab.cluster.start('app');
  expect(lab.state('n1').at).toBe('ready');
  expect(existsSync(kept)).toBe(true);
});

test('reports the path of a missing server program and shows the node as crashed', async () => {
  const path = join(tmpdir(), 'no-such-nats-server');
  await using lab = await startTestCluster({
    servers: 1,
    start: false,
    program: { path },
    timings: { backOff: QUICK_BACK_OFF },
  });

  await expect(lab.cluster.startNode('n1', 'app')).rejects.toMatchObject({
    code: 'server-program-not-executable',
    details: { path },
  });
  expect(lab.state('n1').at).toBe('crashed');
});

test('ends a server that never answers and counts that as a crash', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'jetlab-mute-'));
  const mute = join(dir, 'mute.sh');
  await writeFile(mute, '#!/bin/sh\nexec sleep 60\n', { mode: 0o755 });
  await using lab = await startTestCluster({
    servers: 1,
    start: false,
    program: { path: mute },
    timings: { answerMs: 200, backOff: { ...DEFAULT_BACK_OFF, delaysMs: [60_000] } },
  });

  await expect(lab.cluster.startNode('n1', 'app')).rejects.toMatchObject({ code: 'node-start-timeout' });

  await lab.waitForState('n1', 'crashed');
  await rm(dir, { recursive: true });
});

test('stopping a crashed node cancels its next restart', async () => {
  const backOff = { ...DEFAULT_BACK_OFF, delaysMs: [300] };
  await using lab = await startTestCluster({ servers: 1, timings: { backOff } });
  process.kill(lab.pid('n1'), 'SIGKILL');
  await lab.waitForState('n1', 'crashed');

  await lab.cluster.stopNode('n1', 'app');

  const changes: string[] = [];
  lab.cluster.onState((_, changed) => changes.push(changed.at));
  await expect(until('n1 starts again', () => changes.length > 0, { withinMs: 600 })).rejects.toThrow('not within');
  expect(lab.state('n1')).toMatchObject({ at: 'stopped', by: 'app' });
});

test('runs a lab in a folder with spaces, quotes and non-ASCII letters', async () => {
  const parent = await mkdtemp(join(tmpdir(), 'jetlab-path-'));
  const dir = join(parent, 'Übungs labor "ö" 測試');
  await mkdir(dir);
  {
    await using lab = await startTestCluster({ servers: 1, dir });
    const manager = await jetstreamManager(await lab.connect());
    await manager.streams.add({ name: 'A', subjects: ['a'] });

    await lab.cluster.restartNode('n1', 'app');
    await lab.waitForState('n1', 'ready');

    const info = await (await jetstreamManager(await lab.connect())).streams.info('A');
    expect(info.config.name).toBe('A');
  }
  await rm(parent, { recursive: true });
});

test.skipIf(process.platform === 'win32')('lame duck mode ignores SIGTERM and ends on SIGINT', async () => {
  await using lab = await startTestCluster({ servers: 1 });
  await lab.connect();
  const said: string[] = [];
  lab.host.followLog(['n1'], (lines) => said.push(...lines.map((line) => line.text)));
  await lab.cluster.lameDuckNode('n1', 'app');
  // Wait for lame duck mode before sending SIGTERM, because the system may deliver two pending signals in either order.
  await until('n1 says that it is a lame duck', () => said.some((text) => text.includes('lame duck mode')));

  await lab.host.signalServer('n1', 'term');
  const heeded = until('n1 leaves on SIGTERM', () => lab.state('n1').at !== 'lame-duck', { withinMs: 500 });
  await expect(heeded).rejects.toThrow('not within');

  await lab.cluster.stopNode('n1', 'app');

  expect(lab.state('n1')).toMatchObject({ at: 'stopped', how: 'stopped', step: 'interrupt' });
});

test.skipIf(process.platform === 'win32')('lame duck mode ends by itself when there are no clients', async () => {
  await using lab = await startTestCluster({ servers: 1 });

  await lab.cluster.lameDuckNode('n1', 'app');

  const state = await lab.waitForState('n1', 'stopped');
  expect(state).toMatchObject({ how: 'lame-duck', by: 'app', exitCode: 0 });
});

test.skipIf(process.platform === 'win32')('uses SIGKILL to stop a server that was frozen outside Jetlab', async () => {
  const stopLadder = STOP_LADDER.map((attempt) => ({ ...attempt, patienceMs: attempt.step === 'kill' ? 5_000 : 100 }));
  await using lab = await startTestCluster({ servers: 1, timings: { stopLadder } });
  await lab.host.signalServer('n1', 'stop');

  await lab.cluster.stopNode('n1', 'app');

  expect(lab.state('n1')).toMatchObject({ at: 'stopped', how: 'stopped', step: 'kill', signal: 'SIGKILL' });
});

test('a client of a single server gets its ack through the proxy', async () => {
  await using lab = await startTestCluster({ servers: 1 });
  const connection = await lab.connect();
  await (await jetstreamManager(connection)).streams.add({ name: 'A', subjects: ['a'] });

  const ack = await jetstream(connection).publish('a', 'x');

  expect(ack).toMatchObject({ stream: 'A', seq: 1 });
});

test('fails the cluster start and names the node when a node is killed meanwhile', async () => {
  await using lab = await startTestCluster({ start: false });
  const start = lab.cluster.start('app');
  start.catch(() => undefined);
  await lab.waitForState('n2', 'joining', 'ready');

  await lab.cluster.killNode('n2', 'app');

  await expect(start).rejects.toMatchObject({ code: 'node-wrong-state', details: { node: 'n2' } });
});

test.for(['at once', 'starting', 'joining'])(
  'stopping the cluster while it starts stops every node: %s',
  async (when) => {
    await using lab = await startTestCluster({ start: false });
    const reached = Promise.withResolvers<void>();
    lab.cluster.onState((_node, { at }) => [when, 'ready'].includes(at) && reached.resolve());
    const start = lab.cluster.start('app');
    start.catch(() => undefined);
    if (when !== 'at once') await reached.promise;

    await lab.cluster.stop('app');

    await expect(start).rejects.toMatchObject({ code: 'node-wrong-state' });
    // Check that no process is left: `changeStore` waits for a spawn in progress, and rejects if a process uses the
    // data.
    for (const node of lab.nodes) await lab.cluster.changeStore(node, () => Promise.resolve());
    expect(lab.nodes.map((node) => lab.state(node).at)).toEqual(['stopped', 'stopped', 'stopped']);
  },
);

test('refuses a second start while the cluster is starting', async () => {
  await using lab = await startTestCluster({ servers: 1, start: false });
  const first = lab.cluster.start('app');

  await expect(lab.cluster.start('cli')).rejects.toMatchObject({ code: 'node-wrong-state' });
  await first;
});

test.skipIf(process.platform === 'win32')('starting the cluster resumes a paused node', async () => {
  await using lab = await startTestCluster({ servers: 1 });
  await lab.cluster.pauseNode('n1', 'app');

  await lab.cluster.start('app');

  expect(lab.state('n1').at).toBe('ready');
});
