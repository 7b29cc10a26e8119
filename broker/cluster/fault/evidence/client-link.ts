import type { NodeName } from '../../lab/model/node.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Proof } from '../fault.ts';
import { pollUntilProved, proved, unproved } from './poll-until.ts';

const TIMEOUT_MS = 3_000;
/**
 * How long to wait for a server's INFO greeting before the link counts as silent. The greeting normally arrives within
 * a millisecond.
 */
const SILENCE_MS = 700;

/** Proves that a new connection of an application is reset. */
export function proveClientCut(context: FaultContext, node: NodeName, signal: AbortSignal): Promise<Proof> {
  return pollUntilProved({
    signal,
    timeoutMs: TIMEOUT_MS,
    check: async () => {
      const met = await context.probeClient(node).tryConnect(SILENCE_MS);
      if (met.at === 'refused')
        return proved(`The connection of a new client to ${node} was reset after ${Math.round(met.afterMs)} ms.`);
      return unproved(`${node} ${met.at === 'answers' ? 'answered' : 'did not answer'} a new client.`);
    },
  });
}

/**
 * Proves that a new connection gets no responses. If the link blocks only the direction towards the node, the server's
 * greeting still arrives. If it blocks the direction towards the applications, not even the greeting arrives.
 */
export function proveClientSilent(
  context: FaultContext,
  node: NodeName,
  options: { greets: boolean; signal: AbortSignal },
): Promise<Proof> {
  return pollUntilProved({
    signal: options.signal,
    timeoutMs: TIMEOUT_MS,
    check: async () => {
      const met = await context.probeClient(node).tryConnect(SILENCE_MS);
      if (met.at === 'answers') return unproved(`${node} answered a new client.`);
      if (met.at === 'refused') return unproved(`The connection of a new client to ${node} was reset.`);
      const greeting = met.hasReceived ? 'the greeting of the server, but' : 'no greeting from the server and';
      const reported = `A new client connected to ${node}. Within ${SILENCE_MS} ms it got ${greeting} no answer to a ping.`;
      return met.hasReceived === options.greets ? proved(reported) : unproved(reported);
    },
  });
}
