import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { findTestBlock, testServerProgram, until } from '#broker/testing/index.ts';
import { NodeMonitor } from '../monitor/index.ts';
import { endLeftovers } from './leftovers.ts';
import { identifyProcess } from './process-identity.ts';
import { writeRunFile, type RunningServer } from './run-file.ts';

let dir: string;
let runFile: string;
const started: ChildProcess[] = [];
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'jetlab-left-'));
  runFile = join(dir, 'broker-host.json');
});
afterEach(async () => {
  for (const child of started.splice(0)) child.kill('SIGKILL');
  await rm(dir, { recursive: true, force: true });
});

/** Starts a server without a broker host, like one that a crash left behind. Returns its entry for the run file. */
async function startOrphan(): Promise<RunningServer> {
  const block = await findTestBlock(['n1']);
  const ports = block.nodes['n1'];
  if (!ports) throw new Error('the block has n1');
  const configPath = join(dir, 'nats-server.conf');
  const listen = `listen: "127.0.0.1:${ports.directClient}"\nhttp: "127.0.0.1:${ports.monitor}"`;
  writeFileSync(configPath, `server_name: n1\n${listen}\n`);
  const program = testServerProgram().path;
  const child = spawn(program, ['-c', configPath], { stdio: 'ignore' });
  started.push(child);
  await once(child, 'spawn');
  const pid = child.pid ?? 0;
  const monitor = new NodeMonitor({ node: 'n1', monitorPort: ports.monitor });
  const { server_id: serverId } = await until('the orphan answers', () => monitor.varz());
  monitor.close();
  const startTime = (await identifyProcess(pid))?.startTime ?? null;
  return { node: 'n1', pid, startTime, serverId, monitorPort: ports.monitor, program, configPath };
}

/** Writes a run file that lists the server, and whose broker host and parent process have already exited. */
async function writeRun(server: RunningServer): Promise<void> {
  const gone = spawn(process.execPath, ['-e', ''], { stdio: 'ignore' });
  await once(gone, 'exit');
  const ended = { pid: gone.pid ?? 0, startTime: 'long ago' };
  writeRunFile(runFile, { version: 1, brokerHost: ended, parent: ended, servers: [server] });
}

test('ends a leftover server that reports the recorded id', async () => {
  const server = await startOrphan();
  await writeRun({ ...server, configPath: '/not/this/one' });

  expect(await endLeftovers(runFile)).toEqual({ ended: [server.pid], spared: [] });

  expect(await identifyProcess(server.pid)).toBeNull();
  expect(existsSync(runFile)).toBe(false);
});

test.skipIf(process.platform === 'win32')('ends a frozen server if its program and configuration match', async () => {
  const server = await startOrphan();
  process.kill(server.pid, 'SIGSTOP');
  await writeRun(server);

  expect(await endLeftovers(runFile)).toEqual({ ended: [server.pid], spared: [] });

  expect(await identifyProcess(server.pid)).toBeNull();
});

test('ends a server without a recorded id if its program and configuration match', async () => {
  const server = await startOrphan();
  await writeRun({ ...server, serverId: null });

  expect(await endLeftovers(runFile)).toEqual({ ended: [server.pid], spared: [] });
});

test.each<{ what: string; change: (server: RunningServer) => Partial<RunningServer>; reason: string }>([
  {
    what: 'a pid that was given to another process',
    change: () => ({ startTime: 'earlier' }),
    reason: 'another process',
  },
  { what: 'no recorded start time', change: () => ({ startTime: null }), reason: 'does not know its start time' },
  {
    what: 'another id and another configuration',
    change: () => ({ serverId: 'NOTHIS', configPath: '/other.conf' }),
    reason: 'configuration of this lab',
  },
  {
    what: 'another id and another program',
    change: () => ({ serverId: null, program: '/usr/bin/other' }),
    reason: 'another program',
  },
])('reports but does not end a process with $what', async ({ change, reason }) => {
  const server = await startOrphan();
  await writeRun({ ...server, ...change(server) });

  const leftovers = await endLeftovers(runFile);

  expect(leftovers).toEqual({ ended: [], spared: [{ pid: server.pid, reason: expect.stringContaining(reason) }] });
  const monitor = new NodeMonitor({ node: 'n1', monitorPort: server.monitorPort });
  expect((await monitor.varz()).server_id).toBe(server.serverId);
  monitor.close();
});

test('removes a run file whose processes have ended', async () => {
  const server = await startOrphan();
  started[0]?.kill('SIGKILL');
  await until('the orphan is gone', async () => (await identifyProcess(server.pid)) === null);
  await writeRun(server);

  expect(await endLeftovers(runFile)).toEqual({ ended: [], spared: [] });

  expect(existsSync(runFile)).toBe(false);
});

test('removes a damaged run file and ends no process', async () => {
  writeFileSync(runFile, '{"version":1,"servers":[{"pid":1}]}');

  expect(await endLeftovers(runFile)).toEqual({ ended: [], spared: [] });

  expect(existsSync(runFile)).toBe(false);
});

test('ends no process when there is no run file', async () => {
  expect(await endLeftovers(runFile)).toEqual({ ended: [], spared: [] });
});
