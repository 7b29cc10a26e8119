import { waitUntil } from '#basics/node/wait/index.ts';
import { labError } from '../lab/model/errors.ts';
import { MonitorError, MonitorHttp, NodeMonitor } from '../monitor/index.ts';
import { identifyProcess, type ProcessIdentity } from './process-identity.ts';
import { readRunFile, removeRunFile, type RunningProcess, type RunningServer } from './run-file.ts';

/** The result of cleaning up the processes that were left running when Jetlab crashed. */
export interface Leftovers {
  /** Servers and broker hosts that belong to this lab. Jetlab stopped them. */
  ended: number[];
  /** Processes that have a pid from the run file, but may not belong to this lab. Jetlab did not signal them. */
  spared: { pid: number; reason: string }[];
}

/**
 * How long to wait for an orphaned broker host to exit by itself. A broker host that has lost its parent stops its
 * servers within a second, and then exits.
 */
const BROKER_HOST_GRACE_MS = 3_000;
const TERM_GRACE_MS = 1_000;
const KILL_GRACE_MS = 5_000;
const VARZ_TIMEOUT_MS = 500;

/**
 * Stops the processes that were left running when Jetlab crashed. The run file lists their pids; a process is stopped
 * only if it is proved to belong to the lab. Call this before you start a broker host for the same folder. Deletes the
 * run file.
 *
 * @throws JetlabError `lab-already-running` if the broker host in the run file still has a living parent
 */
export async function endLeftovers(runFile: string): Promise<Leftovers> {
  const read = readRunFile(runFile);
  const leftovers: Leftovers = { ended: [], spared: [] };
  if (read.at === 'found') {
    await endBrokerHost(read.run, runFile, leftovers);
    await Promise.all(read.run.servers.map((server) => endServer(server, leftovers)));
  }
  if (read.at !== 'missing') removeRunFile(runFile);
  return leftovers;
}

async function endBrokerHost(
  run: { brokerHost: RunningProcess; parent: RunningProcess },
  runFile: string,
  leftovers: Leftovers,
): Promise<void> {
  const { pid } = run.brokerHost;
  if (!isSame(run.brokerHost, await identifyProcess(pid))) return;
  if (isSame(run.parent, await identifyProcess(run.parent.pid))) {
    throw labError('lab-already-running', { pid: run.parent.pid, workspace: runFile });
  }
  if (await endsWithin(run.brokerHost, BROKER_HOST_GRACE_MS)) return;
  const identity = await identifyProcess(pid);
  if (!isSame(run.brokerHost, identity)) return;
  if (!identity?.commandLine.includes(runFile)) {
    leftovers.spared.push({ pid, reason: 'its command line does not belong to this lab' });
    return;
  }
  await end(run.brokerHost, leftovers);
}

async function endServer(server: RunningServer, leftovers: Leftovers): Promise<void> {
  const identity = await identifyProcess(server.pid);
  if (identity === null) return;
  const verdict = await prove(server, identity);
  if (verdict.at === 'ours') await end(server, leftovers);
  else leftovers.spared.push({ pid: server.pid, reason: verdict.reason });
}

/**
 * Checks that a process is the server recorded in the run file. First, its start time must match, which shows that the
 * pid was not reused. Second, its monitor port must report the recorded server id. A paused or starting server does not
 * respond there, so the fallback checks its executable and the configuration file on its command line.
 */
async function prove(
  server: RunningServer,
  identity: ProcessIdentity,
): Promise<{ at: 'ours' } | { at: 'foreign'; reason: string }> {
  if (server.startTime === null) return { at: 'foreign', reason: 'Jetlab does not know its start time' };
  if (identity.startTime !== server.startTime) {
    return { at: 'foreign', reason: 'another process has this pid now' };
  }
  if (server.serverId !== null && (await serverIdAt(server)) === server.serverId) return { at: 'ours' };
  if (!identity.commandLine.includes(server.configPath)) {
    return { at: 'foreign', reason: 'it does not use the configuration of this lab' };
  }
  const isProgram = identity.program === null || identity.program === server.program;
  if (!isProgram && !identity.commandLine.startsWith(server.program)) {
    return { at: 'foreign', reason: `it runs another program, ${identity.program}` };
  }
  return { at: 'ours' };
}

async function serverIdAt(server: RunningServer): Promise<string | null> {
  const { node, monitorPort, monitorPath } = server;
  const source = new MonitorHttp(node, monitorPort, monitorPath);
  const monitor = new NodeMonitor({ node, source, timeoutMs: VARZ_TIMEOUT_MS });
  try {
    return (await monitor.varz()).server_id;
  } catch (error) {
    if (error instanceof MonitorError) return null;
    throw error;
  } finally {
    monitor.close();
  }
}

/**
 * Ends a process with SIGCONT (in case it is paused), then SIGTERM, and SIGKILL a second later. Before each signal,
 * checks that the pid still belongs to the same process.
 */
async function end(proven: RunningProcess, leftovers: Leftovers): Promise<void> {
  const steps: { signal: NodeJS.Signals; graceMs: number }[] = [
    { signal: 'SIGCONT', graceMs: 0 },
    { signal: 'SIGTERM', graceMs: TERM_GRACE_MS },
    { signal: 'SIGKILL', graceMs: KILL_GRACE_MS },
  ];
  for (const { signal, graceMs } of steps) {
    // Skips SIGCONT on Windows, which has no signals. There, SIGTERM and SIGKILL both call TerminateProcess.
    if (signal === 'SIGCONT' && process.platform === 'win32') continue;
    if (!isSame(proven, await identifyProcess(proven.pid))) break;
    sendSignal(proven.pid, signal);
    if (graceMs > 0 && (await endsWithin(proven, graceMs))) break;
  }
  if (isSame(proven, await identifyProcess(proven.pid))) {
    leftovers.spared.push({ pid: proven.pid, reason: 'it is still running after SIGKILL' });
  } else {
    leftovers.ended.push(proven.pid);
  }
}

async function endsWithin(running: RunningProcess, ms: number): Promise<boolean> {
  return waitUntil(async () => !isSame(running, await identifyProcess(running.pid)), { timeoutMs: ms, everyMs: 25 });
}

function isSame(running: RunningProcess, identity: ProcessIdentity | null): boolean {
  return identity !== null && running.startTime !== null && identity.startTime === running.startTime;
}

function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
