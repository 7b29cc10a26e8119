import type { NodeName } from '../../lab/model/node.ts';
import { MonitorError } from '../../monitor/index.ts';
import { siteLinksBetween } from '../../ports/model/port-block.ts';
import type { Dialled, FaultContext } from '../fault-context.ts';
import type { Proof } from '../fault.ts';
import type { SiteLinkAim } from '../link-aims.ts';
import { pollUntilProved, proved, unproved } from './poll-until.ts';

/** Proves that two sites are disconnected: no server has a connection through any of the `links` between the sites. */
export function proveApart(options: {
  context: FaultContext;
  links: readonly SiteLinkAim[];
  signal: AbortSignal;
  timeoutMs: number;
}): Promise<Proof> {
  const isAmong = ({ link }: Dialled): boolean => link === null || options.links.some(({ id }) => id === link.id);
  return pollUntilProved({
    signal: options.signal,
    timeoutMs: options.timeoutMs,
    check: async () => {
      const reports = await readReports(options.context, options.links);
      const silent = reports.filter(({ says }) => says === 'silent').map(({ node }) => node);
      if (silent.length > 0) return unproved(`${silent.join(' and ')} did not answer.`);
      const still = reports.flatMap(({ node, says }) =>
        typeof says === 'string'
          ? []
          : says.filter(isAmong).map(({ link }) => `${node} is still connected to ${link?.to ?? 'another site'}.`),
      );
      if (still.length > 0) return unproved(still.join(' '));
      return proved(`No server lists a connection ${whereOf(options.context, options.links)}.`);
    },
  });
}

/**
 * Checks that two sites are connected again. Each server that dials through one of `links` must report a connection to
 * the other site, through any link.
 */
export async function sitesAreJoined(context: FaultContext, links: readonly SiteLinkAim[]): Promise<Proof> {
  const reports = await readReports(context, links);
  const apart = reports.filter(({ says }) => typeof says === 'string' || says.length === 0).map(({ node }) => node);
  if (apart.length > 0) return unproved(`${apart.join(' and ')} not connected with the other site.`);
  const trips = reports.flatMap(({ says }) =>
    typeof says === 'string' ? [] : says.flatMap(({ rttMs }) => rttMs ?? []),
  );
  const trip = trips.length === 0 ? '' : `, round trip ${Math.max(...trips).toFixed(1)} ms`;
  const [first] = links;
  return proved(`${first?.from} and ${first?.to} are connected${trip}.`);
}

/**
 * Returns a phrase for the evidence text, such as "between east and west". If `links` are only some of the links
 * between the two sites or nodes, the phrase is "over the closed links between east and west".
 */
function whereOf({ sites }: FaultContext, links: readonly SiteLinkAim[]): string {
  const [from = '', to = ''] = [links[0]?.from, links[0]?.to];
  const nodesAt = (end: string) => sites.find(({ name }) => name === end)?.nodes ?? [end];
  const isWhole = siteLinksBetween(sites, nodesAt(from), nodesAt(to)).length === links.length;
  return `${isWhole ? '' : 'over the closed links '}between ${from} and ${to}`;
}

interface ConnectionReport {
  node: NodeName;
  says: 'silent' | 'no process' | Dialled[];
}

/** Asks each server that dials through one of `links` which connections it has to other sites. */
function readReports(context: FaultContext, links: readonly SiteLinkAim[]): Promise<ConnectionReport[]> {
  const dialers = [...new Set(links.map(({ dialer }) => dialer))].toSorted();
  return Promise.all(dialers.map(async (node) => ({ node, says: await readReport(context, node) })));
}

async function readReport(context: FaultContext, node: NodeName): Promise<ConnectionReport['says']> {
  const { at } = context.node(node).state;
  if (at === 'stopped' || at === 'crashed') return 'no process';
  try {
    return await context.dialledBy(node);
  } catch (error) {
    if (error instanceof MonitorError) return 'silent';
    throw error;
  }
}
