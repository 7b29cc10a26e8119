import type { NodeName } from '../../lab/model/node.ts';
import { goDurationMs, MonitorError } from '../../monitor/index.ts';
import type { FaultContext } from '../fault-context.ts';
import type { FaultTarget, Proof } from '../fault.ts';
import { joinsOf, type AimedLink } from '../link-aims.ts';
import { proved, together, unproved } from './poll-until.ts';
import { sitesAreJoined } from './sites.ts';

/**
 * How long to wait for a server's INFO greeting before the link counts as silent. The greeting normally arrives within
 * a millisecond.
 */
const SILENCE_MS = 700;

/**
 * Checks that every link that the fault hit passes data again: both ends of each route list it in /routez, and a node
 * answers a new client.
 */
export async function linksPassAgain(context: FaultContext, { links }: FaultTarget): Promise<Proof> {
  const stats = await context.linkStats();
  const passesTraffic = (id: string): boolean => stats.find((stat) => stat.id === id)?.mode.at === 'pass';
  const blocked = links.find(({ id }) => !passesTraffic(id));
  if (blocked !== undefined) return unproved(`Another fault still affects ${blocked.id}.`);
  const verdicts = links.flatMap((link) => {
    if (link.kind === 'site') return [];
    return [link.kind === 'client' ? clientIsAnswered(context, link.to) : routeIsThere(context, link)];
  });
  const joined = joinsOf(links).map((join) => sitesAreJoined(context, join));
  return together(await Promise.all([...verdicts, ...joined]));
}

/** Checks that every node that the fault hit is ready again. */
export function nodesAreUp(context: FaultContext, { nodes }: FaultTarget): Proof {
  return together(
    nodes.map((node) => {
      const state = context.node(node).state;
      if (state.at !== 'ready') return unproved(`${node} is ${state.at}.`);
      return proved(`${node} is ready again, process ${state.pid}.`);
    }),
  );
}

async function clientIsAnswered(context: FaultContext, node: NodeName): Promise<Proof> {
  const connection = await context.probeClient(node).open(SILENCE_MS);
  if (connection === null) return unproved(`${node} does not answer a new client.`);
  const tookMs = await connection.roundTrip(SILENCE_MS).finally(() => connection.close());
  if (tookMs === null) return unproved(`${node} has not answered a new client yet.`);
  return proved(`${node} answered a new client within ${tookMs.toFixed(1)} ms.`);
}

async function routeIsThere(context: FaultContext, link: Extract<AimedLink, { kind: 'route' }>): Promise<Proof> {
  const ends = [
    { at: link.from, other: link.to },
    { at: link.to, other: link.from },
  ];
  const seen = await Promise.all(ends.map(({ at, other }) => roundTripOf(context, at, other)));
  const without = ends.filter((_, i) => seen[i] === null);
  if (without.length > 0) return unproved(without.map(({ at, other }) => `${at} has no route to ${other}.`).join(' '));
  const figures = seen.flatMap((item) => (item === null || item === 'unknown' ? [] : [item]));
  const trip = figures.length === 0 ? '' : `, round trip ${Math.max(...figures).toFixed(1)} ms`;
  return proved(`${link.from} and ${link.to} both list their route in /routez${trip}.`);
}

/**
 * The round trip to `other` that the node `at` reports in /routez, in milliseconds. `null` if it has no such route or
 * does not answer.
 */
async function roundTripOf(context: FaultContext, at: NodeName, other: NodeName): Promise<number | 'unknown' | null> {
  try {
    const { routes } = await context.ask(at).routez();
    const route = routes.find(({ remote_name }) => remote_name === other);
    return route === undefined ? null : (goDurationMs(route.rtt) ?? 'unknown');
  } catch (error) {
    if (error instanceof MonitorError) return null;
    throw error;
  }
}
