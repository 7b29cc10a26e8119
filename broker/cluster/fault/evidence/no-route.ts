import type { NodeName } from '../../lab/model/node.ts';
import { MonitorError } from '../../monitor/index.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Proof } from '../fault.ts';
import { pollUntilProved, proved, unproved } from './poll-until.ts';

/** Two nodes that should not have a route. */
export interface Pair {
  from: NodeName;
  to: NodeName;
}

/**
 * Proves that the two nodes of each pair have no route to each other, according to /routez on both. A node without a
 * process counts as having no routes. If a running node does not answer, the proof fails.
 */
export function proveNoRoute(options: {
  context: FaultContext;
  pairs: readonly Pair[];
  signal: AbortSignal;
  timeoutMs: number;
}): Promise<Proof> {
  const ends = [...new Set(options.pairs.flatMap(({ from, to }) => [from, to]))].sort();
  return pollUntilProved({
    signal: options.signal,
    timeoutMs: options.timeoutMs,
    check: async () => {
      const reports = new Map(
        await Promise.all(ends.map(async (node) => [node, await routesOf(options.context, node)] as const)),
      );
      const silent = ends.filter((node) => reports.get(node) === 'silent');
      if (silent.length > 0) return unproved(`${silent.join(' and ')} did not answer /routez.`);
      const seen = options.pairs.flatMap(({ from, to }) =>
        [
          { at: from, other: to },
          { at: to, other: from },
        ].filter(({ at, other }) => has(reports.get(at), other)),
      );
      if (seen.length > 0)
        return unproved(seen.map(({ at, other }) => `${at} still has a route to ${other}.`).join(' '));
      return proved(reports.size === 0 ? 'No node.' : describe(ends, options.pairs, reports));
    },
  });
}

type RouteReport = ReadonlySet<string> | 'silent' | 'no process';

async function routesOf(context: FaultContext, node: NodeName): Promise<RouteReport> {
  const { at } = context.node(node).state;
  if (at === 'stopped' || at === 'crashed') return 'no process';
  try {
    const { routes } = await context.ask(node).routez();
    return new Set(routes.flatMap((route) => route.remote_name ?? []));
  } catch (error) {
    if (error instanceof MonitorError) return 'silent';
    throw error;
  }
}

function has(report: RouteReport | undefined, other: NodeName): boolean {
  return report instanceof Set && report.has(other);
}

function describe(
  ends: readonly NodeName[],
  pairs: readonly Pair[],
  reports: ReadonlyMap<string, RouteReport>,
): string {
  const asked = ends.filter((node) => reports.get(node) !== 'no process');
  const dead = ends.filter((node) => reports.get(node) === 'no process');
  const across = pairs.map(({ from, to }) => `${from} and ${to}`).join(', ');
  const noRouteText = asked.length === 0 ? '' : `No route between ${across} in /routez of ${asked.join(', ')}.`;
  return [noRouteText, ...dead.map((node) => `${node} has no process.`)].filter((text) => text !== '').join(' ');
}
