import type { NodeName } from '../../lab/model/node.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Proof } from '../fault.ts';
import { pollUntilProved, proved, together, unproved } from './poll-until.ts';

const TIMEOUT_MS = 5_000;

/** The server process that a node had before the fault. */
export interface KnownProcess {
  node: NodeName;
  pid: number;
}

/** Returns the running process of each node. Leaves out nodes without a process. */
export function processesOf(context: FaultContext, nodes: readonly NodeName[]): KnownProcess[] {
  return nodes.flatMap((node) => {
    const state = context.node(node).state;
    return 'pid' in state ? [{ node, pid: state.pid }] : [];
  });
}

/** Proves that these processes have ended, by asking the operating system about their pids. */
export function proveGone(
  context: FaultContext,
  processes: readonly KnownProcess[],
  signal: AbortSignal,
  timeoutMs = TIMEOUT_MS,
): Promise<Proof> {
  const check = async ({ node, pid }: KnownProcess): Promise<Proof> => {
    if (!(await context.isGone(node, pid))) return unproved(`Process ${pid} of ${node} is still there.`);
    return proved(`Process ${pid} of ${node} is gone${howItEnded(context, node, pid)}.`);
  };
  return pollUntilProved({
    signal,
    timeoutMs,
    check: async () => together(await Promise.all(processes.map(check))),
  });
}

function howItEnded(context: FaultContext, node: NodeName, pid: number): string {
  const state = context.node(node).state;
  if (!('exitCode' in state) || state.lastPid !== pid) return '';
  if (state.signal !== null) return `, ended by ${state.signal}`;
  return state.exitCode === null ? '' : `, exit code ${state.exitCode}`;
}
