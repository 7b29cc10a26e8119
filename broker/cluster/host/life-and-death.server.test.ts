import { spawn, type ChildProcess } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { z } from 'zod';
import { launchBrokerHost } from '#broker/observe/host/launch.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { endLeftovers } from './leftovers.ts';
import { identifyProcess } from './process-identity.ts';

const LAB_PARENT = fileURLToPath(new URL('../../testing/lab-parent.ts', import.meta.url));
const Reported = z.object({ brokerHost: z.number(), servers: z.array(z.number()), runFile: z.string() });

let dir: string;
let parent: ChildProcess | null = null;
beforeEach(async () => void (dir = await mkdtemp(join(tmpdir(), 'jetlab-life-'))));
afterEach(async () => {
  parent?.kill('SIGKILL');
  parent = null;
  await rm(dir, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 });
});

/**
 * Starts a separate process that runs its own lab, as the app does. Resolves with the pids that it prints once the lab
 * is ready.
 */
async function startParent(): Promise<z.infer<typeof Reported>> {
  parent = spawn(process.execPath, [LAB_PARENT, dir], { stdio: ['ignore', 'pipe', 'inherit'] });
  if (!parent.stdout) throw new Error('stdout is a pipe');
  for await (const line of createInterface({ input: parent.stdout })) return Reported.parse(JSON.parse(line));
  throw new Error('the parent ended before its lab was ready');
}

async function waitUntilGone(pids: readonly number[]): Promise<void> {
  let alive: number[] = [];
  await until(
    `processes ${pids.join(' ')} are gone`,
    async () => {
      const identities = await Promise.all(pids.map((pid) => identifyProcess(pid)));
      alive = pids.filter((_, i) => identities[i] !== null);
      return alive.length === 0;
    },
    { lastSeen: () => `${alive.join(' ')} alive` },
  );
}

test('a killed app leaves no servers, no broker host and no run file', async () => {
  const reported = await startParent();

  parent?.kill('SIGKILL');

  await waitUntilGone([...reported.servers, reported.brokerHost]);
  expect(existsSync(reported.runFile)).toBe(false);
});

test.skipIf(process.platform === 'win32')('a frozen server also ends when the app is killed', async () => {
  const reported = await startParent();
  for (const pid of reported.servers.slice(0, 1)) process.kill(pid, 'SIGSTOP');

  parent?.kill('SIGKILL');

  await waitUntilGone([...reported.servers, reported.brokerHost]);
});

test.skipIf(process.platform === 'win32')('the broker host ignores Ctrl-C and a closed terminal', async () => {
  await using lab = await startTestCluster({ servers: 1, dir });
  process.kill(lab.host.pid, 'SIGINT');
  process.kill(lab.host.pid, 'SIGHUP');

  const stats = await lab.host.linkStats();

  expect(stats.map((link) => link.id)).toEqual(['client-n1']);
  expect(lab.state('n1').at).toBe('ready');
});

test.skipIf(process.platform === 'win32')('a request that has timed out is not carried out later', async () => {
  const entry = fileURLToPath(new URL('../../observe/host/main.ts', import.meta.url));
  const host = await launchBrokerHost({ entry, runFile: join(dir, 'run.json'), logDir: dir, answerDeadlineMs: 1_500 });
  const ports = { client: 1, directClient: 2, route: 3, monitor: 4 };
  process.kill(host.pid, 'SIGSTOP');

  const started = host.spawnServer({
    node: 'n1',
    program: '/bin/sh',
    configPath: 'sleep 60',
    dir,
    ports,
    monitorPath: '/x',
  });
  await expect(started).rejects.toMatchObject({ code: 'not-ready-in-time' });
  process.kill(host.pid, 'SIGCONT');
  await host.linkStats();

  await expect(host.signalServer('n1', 'kill')).rejects.toMatchObject({ code: 'node-wrong-state' });
  await host.close();
});

test('SIGTERM to the broker host also ends its servers', async () => {
  await using lab = await startTestCluster({ servers: 1, dir });
  const server = lab.pid('n1');

  process.kill(lab.host.pid, 'SIGTERM');

  await waitUntilGone([server, lab.host.pid]);
  await lab.waitForState('n1', 'crashed');
});

test('shows every node as crashed and fails all calls when the broker host is killed', async () => {
  await using lab = await startTestCluster({ dir });
  const gone = new Promise<string>((resolve) => lab.host.onClosed(resolve));
  const stats = lab.host.linkStats();

  process.kill(lab.host.pid, 'SIGKILL');

  expect(await gone).toBe('signal SIGKILL');
  await stats.catch((error: unknown) => expect(error).toMatchObject({ code: 'broker-host-gone' }));
  for (const node of lab.nodes) expect(lab.state(node)).toMatchObject({ at: 'crashed', retryAt: null });
  await expect(lab.host.linkStats()).rejects.toMatchObject({ code: 'broker-host-gone' });
  await expect(lab.cluster.startNode('n1', 'app')).rejects.toMatchObject({ code: 'broker-host-gone' });
  await endLeftovers(lab.runFile);
});

test.skipIf(process.platform === 'win32')(
  'the next start ends the servers of a killed broker host, even frozen ones',
  async () => {
    const lab = await startTestCluster({ dir });
    const pids = lab.nodes.map((node) => lab.pid(node));
    // Pauses the servers so that they outlive the broker host. A running server would exit at its next log line,
    // because its output pipe is then closed.
    for (const pid of pids) process.kill(pid, 'SIGSTOP');
    process.kill(lab.host.pid, 'SIGKILL');
    await waitUntilGone([lab.host.pid]);

    const leftovers = await endLeftovers(lab.runFile);

    expect(leftovers).toEqual({ ended: expect.arrayContaining(pids), spared: [] });
    expect(leftovers.ended).toHaveLength(3);
    await waitUntilGone(pids);
    expect(existsSync(lab.runFile)).toBe(false);
    await lab[Symbol.asyncDispose]();
    await using again = await startTestCluster({ dir });
    expect(again.state('n1').at).toBe('ready');
  },
);

test('another start does not end the lab of a running app', async () => {
  await using lab = await startTestCluster({ servers: 1, dir });

  await expect(endLeftovers(lab.runFile)).rejects.toMatchObject({
    code: 'lab-already-running',
    details: { pid: process.pid },
  });

  expect(existsSync(lab.runFile)).toBe(true);
  expect(lab.state('n1').at).toBe('ready');
});

test('reports a broker host that exits while it starts', async () => {
  const entry = join(dir, 'broken.mjs');
  await writeFile(entry, 'process.exit(3)');

  const launch = launchBrokerHost({ entry, runFile: join(dir, 'run.json'), logDir: dir });

  await expect(launch).rejects.toMatchObject({ code: 'broker-host-gone', details: { reason: 'exit code 3' } });
});

test('gives up on a broker host that is not ready in time', async () => {
  const entry = join(dir, 'mute.mjs');
  await writeFile(entry, 'setInterval(() => {}, 1000)');

  const launch = launchBrokerHost({ entry, runFile: join(dir, 'run.json'), logDir: dir, launchDeadlineMs: 300 });

  await expect(launch).rejects.toMatchObject({
    code: 'broker-host-gone',
    details: { reason: 'it was not ready within 0.3 s' },
  });
});

test('streams the log of a node from its first line and keeps it on disk', async () => {
  await using lab = await startTestCluster({ servers: 1, dir });
  const texts: string[] = [];
  const end = lab.host.followLog(['n1'], (lines) => texts.push(...lines.map((line) => line.text)));
  await until('the first lines', () => texts.some((text) => text.startsWith('Starting nats-server')));

  await lab.cluster.stopNode('n1', 'app');

  await until('the last line', () => texts.some((text) => text.includes('Server Exiting')), {
    lastSeen: () => texts.slice(-3),
  });
  end();
  expect(readFileSync(join(dir, 'n1', 'nats.log'), 'utf8')).toContain('Server is ready');
});
