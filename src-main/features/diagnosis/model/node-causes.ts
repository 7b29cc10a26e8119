import { formatClock } from '#basics/text/elapsed.ts';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import { formatByActor } from '#features/event/model/format-actor.ts';
import type { Finding } from './finding.ts';
import { advice, command } from './format.ts';

const HOW = { 'never-started': 'was never started', stopped: 'was stopped', killed: 'was killed' } as const;

/**
 * Returns a finding that explains why a node of the lab does not work, judging by the state of its process; `null` if
 * the node is running and ready.
 */
export function processCause(node: string, state: NodeState): Finding | null {
  const since = { label: 'Since', value: formatClock(state.since) };
  const start = command(`Start ${node}`, 'start', node);
  const away = 'It serves no clients, and its replicas are not available.';
  switch (state.at) {
    case 'ready':
      return null;
    case 'stopped':
      return {
        code: 'node.stopped',
        severity: 'info',
        cause: `${node} ${state.how === 'lame-duck' ? 'ended after lame duck mode, which was started' : HOW[state.how]}${formatByActor(state.by)}.`,
        evidence: [since],
        effect: away,
        ways: [start],
      };
    case 'crashed':
      return {
        code: 'node.crashed',
        severity: 'critical',
        cause: state.fatal
          ? `${node} crashed: ${state.fatal}`
          : `The process of ${node} ended, and Jetlab did not end it.`,
        evidence: [
          since,
          { label: 'Crashes', value: String(state.crashes) },
          { label: 'Exit', value: state.signal ?? `code ${state.exitCode ?? 'unknown'}` },
          ...state.logTail.slice(-3).map((value) => ({ label: 'Log', value })),
        ],
        effect: state.retryAt === null ? away : `Jetlab starts it again at ${formatClock(state.retryAt)}.`,
        ways: [command('Read its log', 'logs', node), start],
      };
    case 'paused':
      return {
        code: 'node.paused',
        severity: 'info',
        cause: `${node} was paused${formatByActor(state.by)}. Its process exists, but does not run.`,
        evidence: [since],
        effect: 'Clients that are connected to it get no answers, and stay until their pings time out.',
        ways: [command('Resume it', 'resume', node)],
      };
    case 'starting':
    case 'joining':
      return {
        code: 'node.starting',
        severity: 'info',
        cause: `${node} is starting${state.at === 'joining' ? `, and waits: ${state.waitingFor}` : ''}.`,
        evidence: [since],
        effect: 'Its replicas may not be up to date yet.',
        ways: [advice('Wait. If it stays so, check that it reaches a majority of the nodes')],
      };
    case 'lame-duck':
    case 'stopping':
      return {
        code: 'node.stopping',
        severity: 'info',
        cause: `${node} ${state.at === 'stopping' ? 'is being stopped' : 'was put into lame duck mode'}${formatByActor(state.by)}.`,
        evidence: [since],
        effect: 'It closes the connections of its clients, then ends.',
        ways: [advice('Wait until it has ended, then start it')],
      };
  }
}
