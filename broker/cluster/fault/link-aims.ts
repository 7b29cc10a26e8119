import type { LabSite } from '../lab/model/lab-shape.ts';
import type { NodeName } from '../lab/model/node.ts';
import type { Direction } from '../link/index.ts';
import { routeLinksOf, siteLinksBetween } from '../ports/model/port-block.ts';
import { faultError } from './model/fault-errors.ts';
import type { FaultDirection, LinkAim } from './model/fault.ts';
import type { ProbeDirection } from './probe/route-probe.ts';
import type { Roles } from './roles.ts';

/**
 * A link that a fault acts on. `forward` is the direction of the proxy (`up` or `down`) that leads from `from` to `to`.
 */
export type AimedLink =
  | { kind: 'route'; id: string; from: NodeName; to: NodeName; forward: Direction }
  | SiteLinkAim
  /** A client link has no `from`, because that end is any application. */
  | { kind: 'client'; id: string; to: NodeName; forward: 'up' };

/** A proxy between two sites, through which the node `dialer` connects to the node `target`. */
export interface SiteLinkAim {
  kind: 'site';
  id: string;
  /** The two ends as the user named them in the fault: each is a site, or one of its nodes. */
  from: string;
  to: string;
  forward: Direction;
  dialer: NodeName;
  target: NodeName;
}

/**
 * Returns the links that `aim` selects, such as all routes of the leader.
 *
 * @param fault the fault's name for the error text: "A cut"
 * @throws JetlabError `fault-impossible` if there is no such link, and the errors of `Roles.node`
 */
export async function aimLinks(fault: string, aim: LinkAim, roles: Roles): Promise<AimedLink[]> {
  const refuse = (reason: string) => faultError('fault-impossible', { fault, reason });
  const { sites } = roles;
  if ('site' in aim) {
    const site = sites.find(({ name }) => name === aim.site);
    if (sites.length < 2) throw refuse('the lab has only one site');
    if (site === undefined) throw refuse(`the sites of the lab are ${sites.map(({ name }) => name).join(', ')}`);
    if (!('from' in aim)) return sites.flatMap((other) => (other === site ? [] : linksBetween(site, other, sites)));
    const node = await roles.node(aim.from);
    const links = linksBetween(endAt(node), site, sites);
    if (links.length > 0) return links;
    throw refuse(site.nodes.includes(node) ? `${node} is in ${site.name}` : `${node} has no link to ${site.name}`);
  }
  if ('client' in aim) {
    const to = await roles.node(aim.client);
    return [{ kind: 'client', id: `client-${to}`, to, forward: 'up' }];
  }
  const from = await roles.node('around' in aim ? aim.around : aim.from);
  const others = 'around' in aim ? roles.nodes.filter((node) => node !== from) : [await roles.node(aim.to)];
  const routes = others.flatMap((to) => pairLink(from, to, sites) ?? []);
  if (routes.length > 0) return routes;
  const [other = from] = others;
  if ('around' in aim) throw refuse(`${from} has no routes`);
  if (other === from) throw refuse(`both ends are ${from}`);
  const links = linksBetween(endAt(from), endAt(other), sites);
  if (links.length > 0) return links;
  throw refuse(`${from} and ${other} have no link between them`);
}

/** One end of a fault between sites: a whole site, or a single node. */
type End = Pick<LabSite, 'name' | 'nodes'>;

function endAt(node: NodeName): End {
  return { name: node, nodes: [node] };
}

/** Returns all links between a node of `from` and a node of `to`, whichever of the two opens the connection. */
function linksBetween(from: End, to: End, sites: readonly LabSite[]): SiteLinkAim[] {
  return siteLinksBetween(sites, from.nodes, to.nodes).map(({ id, from: dialer, to: target }) => {
    const forward = from.nodes.includes(dialer) ? 'up' : 'down';
    return { kind: 'site', id, from: from.name, to: to.name, forward, dialer, target };
  });
}

/** Returns the links that a network partition must cut to separate these pairs of nodes. */
export function linksAcross(
  pairs: readonly { from: NodeName; to: NodeName }[],
  sites: readonly LabSite[],
): AimedLink[] {
  const isParted = (a: NodeName, b: NodeName): boolean =>
    pairs.some(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  const between = sites.flatMap((site, at) => sites.slice(at + 1).flatMap((other) => linksBetween(site, other, sites)));
  return [
    ...pairs.flatMap(({ from, to }) => pairLink(from, to, sites) ?? []),
    ...between.filter(({ dialer, target }) => isParted(dialer, target)),
  ];
}

/**
 * Groups the links between sites by their `from` and `to`, and drops all other links. A proof then needs to query the
 * servers only once per group.
 */
export function joinsOf(links: readonly AimedLink[]): SiteLinkAim[][] {
  const between = links.filter((link) => link.kind === 'site');
  return [...Map.groupBy(between, ({ from, to }) => `${from} ${to}`).values()];
}

/** The link between two nodes. `null` if they are the same node, or in different sites. */
function pairLink(from: NodeName, to: NodeName, sites: readonly LabSite[]): AimedLink | null {
  for (const link of routeLinksOf(sites)) {
    if (link.from === from && link.to === to) return { kind: 'route', id: link.id, from, to, forward: 'up' };
    if (link.from === to && link.to === from) return { kind: 'route', id: link.id, from, to, forward: 'down' };
  }
  return null;
}

/** Converts a direction of the fault (`forward`, `backward`, `both`) to directions of the proxy (`up`, `down`). */
export function directionsOf(link: AimedLink, direction: FaultDirection): Direction[] {
  return direction === 'both' ? ['up', 'down'] : [directionOf(link, direction)];
}

export function directionOf({ forward }: AimedLink, probeDirection: ProbeDirection): Direction {
  const back = forward === 'up' ? 'down' : 'up';
  return probeDirection === 'forward' ? forward : back;
}

/**
 * Names links for a title: "n1–n2", "n1 → n2", "client link of n3", "routes of n1", "connections of west", "n1–west".
 */
export function nameLinks(links: readonly AimedLink[], direction: FaultDirection): string {
  const [first] = links;
  if (first === undefined) throw new Error('no link to name');
  if (first.kind === 'client') {
    const probeDirection = { both: '', forward: ' (to the node)', backward: ' (to the applications)' }[direction];
    return `client link of ${first.to}${probeDirection}`;
  }
  const ofSite = first.kind === 'site' && first.from !== first.dialer && first.from !== first.target;
  if (ofSite || (first.kind === 'route' && links.length > 1)) {
    const probeDirection = { both: '', forward: ' (out)', backward: ' (in)' }[direction];
    return `${ofSite ? 'connections' : 'routes'} of ${first.from}${probeDirection}`;
  }
  return nameEnds(first, direction);
}

/** Names a link by its two ends: "n1–n2", "n1 → n2", "east → west". */
export function nameEnds({ from, to }: { from: string; to: string }, direction: FaultDirection): string {
  if (direction === 'both') return `${from}–${to}`;
  return direction === 'forward' ? `${from} → ${to}` : `${to} → ${from}`;
}

export function nodesOf(links: readonly AimedLink[]): NodeName[] {
  const nodes = links.flatMap((link) => {
    if (link.kind === 'site') return [link.dialer, link.target];
    return link.kind === 'route' ? [link.from, link.to] : [link.to];
  });
  return [...new Set(nodes)].sort();
}
