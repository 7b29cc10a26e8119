import { onlySite, type LabSite } from '../../lab/model/lab-shape.ts';
import type { NodeName, NodePorts } from '../../lab/model/node.ts';
import { listenerPorts, type ClientProtocol } from '../../link/model/listeners.ts';
import { MAX_NODES, type LabMembers } from '../../member/model/lab-members.ts';

/**
 * All ports of one lab. They lie in ranges, called rows, that begin a thousand apart. b is the lab's first port:
 *
 *     b        client links        for applications (4222, 4223, 4224)
 *     b+1000   client              the server itself, only for Jetlab
 *     b+2000   route               the server itself, unknown to other servers
 *     b+3000   link proxies        one per pair of nodes, in the order n1-n2, n2-n3, n3-n1
 *     b+4000   monitor             /varz and others
 *
 * A lab of several sites has five more rows:
 *
 *     b+5000   gateway             the server itself
 *     b+6000   gateway proxies     one for each node of the first region and each node of the second
 *     b+7000   leaf                the server itself, only in the first region
 *     b+8000   leaf proxies        one per edge and node of the first region
 *     b+9000   gateway proxies     the same from the second region to the first
 *
 * A lab of one cluster uses b+6000 for the link proxies of a sixth node, which do not fit into their row.
 *
 * WebSocket and MQTT have two rows each, which are used only while that listener is open (`listenerPorts`):
 *
 *     b+10000  WebSocket links     for applications
 *     b+11000  WebSocket           the server itself
 *     b+12000  MQTT links          for applications
 *     b+13000  MQTT                the server itself
 *
 * The blocks of different labs begin ten ports apart. Jetlab tries at most 78 blocks, so rows never overlap.
 */
export interface PortBlock {
  base: number;
  nodes: Record<NodeName, NodePorts>;
  /** Listening port of each link proxy by link id. Empty for a single node. */
  links: Record<string, number>;
}

/** A link between two nodes, on which `from` dials `to`. Data from `from` to `to` counts as upstream. */
export interface RingLink {
  id: string;
  from: NodeName;
  to: NodeName;
}

/**
 * A proxy between two nodes of different sites. Nodes of two regions connect in both directions, but an edge only makes
 * outgoing connections.
 */
export interface SiteLink extends RingLink {
  kind: 'gateway' | 'leaf';
}

export const DEFAULT_PORT_BASE = 4222;
/** The difference between the first ports of two neighbouring port blocks. */
export const BLOCK_STEP = 10;
/** Number of blocks to choose from, counted from the first one. */
export const BLOCK_COUNT = 78;

const ROW = {
  client: 0,
  directClient: 1000,
  route: 2000,
  link: 3000,
  monitor: 4000,
  gateway: 5000,
  gatewayLink: 6000,
  leaf: 7000,
  leafLink: 8000,
  gatewayLinkBack: 9000,
};

/**
 * Returns the ports of a lab whose first port is `base`. `nodeNames` has at most nine names, and their order decides
 * which node dials which (see `ringLinks`). Pass `sites` if the lab has several sites.
 */
export function portBlock(
  base: number,
  nodeNames: readonly NodeName[],
  sites: readonly LabSite[] = onlySite(nodeNames),
): PortBlock {
  if (sites[0]?.changed) return changedBlock(base, sites[0].changed);
  const siteLinks = siteLinksOf(sites);
  const nodes: Record<NodeName, NodePorts> = {};
  nodeNames.forEach((name, i) => {
    const hasListener = (kind: SiteLink['kind']) => siteLinks.some((link) => link.kind === kind && link.to === name);
    nodes[name] = {
      client: base + ROW.client + i,
      directClient: base + ROW.directClient + i,
      route: base + ROW.route + i,
      monitor: base + ROW.monitor + i,
      ...(hasListener('gateway') && { gateway: base + ROW.gateway + i }),
      ...(hasListener('leaf') && { leaf: base + ROW.leaf + i }),
    };
  });
  const links: Record<string, number> = {};
  const put = (row: number, ids: readonly { id: string }[]): void =>
    ids.forEach(({ id }, i) => (links[id] = base + row + i));
  put(ROW.link, routeLinksOf(sites));
  const rowOf = ({ kind, from }: SiteLink): number => {
    if (kind === 'leaf') return ROW.leafLink;
    return sites[0]?.nodes.includes(from) ? ROW.gatewayLink : ROW.gatewayLinkBack;
  };
  for (const row of [ROW.gatewayLink, ROW.leafLink, ROW.gatewayLinkBack]) {
    put(
      row,
      siteLinks.filter((link) => rowOf(link) === row),
    );
  }
  return { base, nodes, links };
}

/**
 * Returns the route links of a cluster whose nodes are arranged in a ring: each node dials the next one, and in a
 * cluster of five also the one after that. So every server has a configured route, without which JetStream does not
 * start. With three or five nodes, each pair of nodes gets exactly one link.
 */
export function ringLinks(nodeNames: readonly NodeName[]): RingLink[] {
  const count = nodeNames.length;
  if (count < 2) return [];
  return (count === 5 ? [1, 2] : [1]).flatMap((step) =>
    nodeNames.map((from, i) => {
      const to = nodeNames[(i + step) % count] ?? from;
      return { id: linkId(from, to), from, to };
    }),
  );
}

/** The links between nodes of the same region. */
export function routeLinksOf(sites: readonly LabSite[]): RingLink[] {
  return sites.flatMap(({ nodes, changed }) => (changed ? changedLinks(changed) : ringLinks(nodes)));
}

/**
 * Returns the ports of the link proxies that the node in `slot` dials, in a lab where nodes were added or removed. The
 * list includes the links to empty port slots, so it never changes. Running nodes therefore need no new configuration
 * when a node joins or leaves. If a node keeps dialing the route of a removed node, that connection still goes through
 * the link between the two slots.
 */
export function dialsOfSlot(base: number, founded: number, slot: number): number[] {
  return slotLinks(founded).flatMap(({ from, offset }) => (from === slot ? [base + offset] : []));
}

/**
 * Returns one link for each pair of port slots. The slots of the lab's original nodes are linked as in `ringLinks`.
 * Each later slot dials every earlier one.
 */
function slotLinks(founded: number): { from: number; to: number; offset: number }[] {
  const slots = Array.from({ length: MAX_NODES }, (_, slot) => slot);
  const ring = ringLinks(slots.slice(0, founded).map(String)).map(({ from, to }) => ({ from: +from, to: +to }));
  const later = slots.slice(founded).flatMap((from) => slots.slice(0, from).map((to) => ({ from, to })));
  return [...ring, ...later].map((link, i) => ({
    ...link,
    offset: i < BLOCK_STEP ? ROW.link + i : ROW.gatewayLink + i - BLOCK_STEP,
  }));
}

function changedLinks({ founded, members }: LabMembers): (RingLink & { offset: number })[] {
  const names = new Map(members.map(({ slot, name }) => [slot, name]));
  return slotLinks(founded).flatMap((link) => {
    const [from, to] = [names.get(link.from), names.get(link.to)];
    return from === undefined || to === undefined ? [] : [{ id: linkId(from, to), from, to, offset: link.offset }];
  });
}

function changedBlock(base: number, lab: LabMembers): PortBlock {
  const nodes = lab.members.map(({ name, slot, clientSlots }): [NodeName, NodePorts] => {
    const [client = 0, ...inherited] = clientSlots.map((offset) => base + ROW.client + offset);
    const [directClient, route, monitor] = [ROW.directClient + slot, ROW.route + slot, ROW.monitor + slot];
    const own = { directClient: base + directClient, route: base + route, monitor: base + monitor };
    return [name, { client, ...(inherited.length > 0 && { inherited }), ...own }];
  });
  const links = changedLinks(lab).map(({ id, offset }) => [id, base + offset] as const);
  return { base, nodes: Object.fromEntries(nodes), links: Object.fromEntries(links) };
}

/**
 * Returns all ports on which applications reach a node. Each is paired with the server's own client port, to which the
 * client link forwards.
 */
export function clientPortsOf({ client, inherited = [], directClient }: NodePorts) {
  return [client, ...inherited].map((port) => ({ client: port, directClient }));
}

/**
 * Returns the proxies between the sites. Each node of a region has one proxy to each node of the other region, and each
 * edge has one to each node of the first region. So a fault can affect the connections of a single node.
 */
export function siteLinksOf(sites: readonly LabSite[]): SiteLink[] {
  const regions = sites.filter(({ kind }) => kind === 'region');
  const edges = sites.filter(({ kind }) => kind === 'edge');
  const between = (kind: SiteLink['kind'], dialing: LabSite, other: LabSite): SiteLink[] =>
    dialing.nodes.flatMap((from) => other.nodes.map((to) => ({ id: linkId(from, to), kind, from, to })));
  return [
    ...regions.flatMap((from) => regions.flatMap((to) => (from === to ? [] : between('gateway', from, to)))),
    ...edges.flatMap((edge) => regions.slice(0, 1).flatMap((first) => between('leaf', edge, first))),
  ];
}

/** Returns the proxies between the nodes in `a` and the nodes in `b`, in both directions. */
export function siteLinksBetween(
  sites: readonly LabSite[],
  a: readonly NodeName[],
  b: readonly NodeName[],
): SiteLink[] {
  return siteLinksOf(sites).filter(
    ({ from, to }) => (a.includes(from) && b.includes(to)) || (b.includes(from) && a.includes(to)),
  );
}

export function linkId(from: NodeName, to: NodeName): string {
  return `${from}-${to}`;
}

/** Every port of the block, client ports first. Conflicts are reported in this order. */
export function portsOf(block: PortBlock, protocols: readonly ClientProtocol[] = []): number[] {
  const nodes = Object.values(block.nodes);
  const clients = nodes.flatMap(clientPortsOf);
  return [
    ...clients.map((n) => n.client),
    ...nodes.map((n) => n.directClient),
    ...nodes.map((n) => n.route),
    ...Object.values(block.links),
    ...nodes.map((n) => n.monitor),
    ...nodes.flatMap((n) => [n.gateway ?? [], n.leaf ?? []].flat()),
    ...protocols.flatMap((protocol) =>
      protocol === 'nats' ? [] : [...new Set(clients.flatMap((n) => Object.values(listenerPorts(n, protocol))))],
    ),
  ];
}
