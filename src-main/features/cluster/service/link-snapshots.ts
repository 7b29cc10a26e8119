import type { LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import type { JoinSnapshot, LinkSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { LinkStats } from '#broker/cluster/link/index.ts';
import { linkId, routeLinksOf, siteLinksBetween, type PortBlock } from '#broker/cluster/ports/model/port-block.ts';

/**
 * The routes that one node reports: maps each peer to the round-trip time in milliseconds. `null` while the node does
 * not respond.
 */
export type RouteReport = ReadonlyMap<NodeName, number | null> | null;

/**
 * Describes the links that carry the routes between nodes. The mode and the byte counts come from the link's proxy.
 * Whether the route is up comes from the servers at its two ends, because a proxy can hold a connection that carries no
 * data.
 */
export function describeLinks(options: {
  sites: readonly LabSite[];
  block: PortBlock;
  words: Readonly<Record<NodeName, RouteReport>>;
  stats: readonly LinkStats[];
  /** The link statistics of the previous poll and their age, to compute rates. */
  statsBefore: { stats: readonly LinkStats[]; secondsAgo: number } | null;
  before: readonly LinkSnapshot[];
  now: number;
}): LinkSnapshot[] {
  return routeLinksOf(options.sites).map(({ id, from, to }) => {
    const own = options.stats.find((stat) => stat.id === id);
    const previous = options.before.find((item) => item.id === id);
    const mode = own === undefined ? 'pass' : formatMode(own.mode);
    const route = routeBetween(options.words[from] ?? null, to, options.words[to] ?? null, from);
    const isSame = previous !== undefined && previous.mode === mode && previous.route === route;
    return {
      id,
      from,
      to,
      proxyPort: options.block.links[id] ?? 0,
      targetPort: options.block.nodes[to]?.route ?? 0,
      mode,
      route,
      rttMs:
        route === 'none' || route === 'unknown'
          ? null
          : roundTrip(options.words[from]?.get(to) ?? options.words[to]?.get(from)),
      since: isSame ? previous.since : options.now,
      bytesPerSecond: ratesOf(id, options.stats, options.statsBefore),
    };
  });
}

/**
 * The connections to other sites that a node reports; `null` while the node does not respond. `port` is the port of the
 * link (the proxy) that the connection goes through.
 */
export type SiteConnectionReport = ReadonlyMap<string, { rttMs: number | null; port: number }> | null;

/**
 * The current connections between sites: one entry for each site except the first region. An entry is `connected` when
 * every responding node that should have the connection has it.
 */
export function describeJoins(options: {
  sites: readonly LabSite[];
  block: PortBlock;
  reached: ReadonlyMap<NodeName, SiteConnectionReport>;
  stats: readonly LinkStats[];
  statsBefore: { stats: readonly LinkStats[]; secondsAgo: number } | null;
  before: readonly JoinSnapshot[];
  now: number;
}): JoinSnapshot[] {
  const [first, ...others] = options.sites;
  if (first === undefined) return [];
  return others.map((site) => {
    const id = linkId(site.name, first.name);
    const proxies = siteLinksBetween(options.sites, site.nodes, first.nodes);
    const answering = new Set(
      proxies.map(({ from }) => from).filter((node) => (options.reached.get(node) ?? null) !== null),
    );
    const connections = proxies.flatMap((proxy) => {
      const own = [...(options.reached.get(proxy.from)?.values() ?? [])];
      const found = own.find(({ port }) => port === options.block.links[proxy.id]);
      return found === undefined ? [] : [{ from: proxy.from, to: proxy.to, rttMs: roundTrip(found.rttMs) }];
    });
    const joined = new Set(connections.map(({ from }) => from)).size;
    const route =
      answering.size === 0 ? 'unknown' : joined === 0 ? 'none' : joined === answering.size ? 'connected' : 'half';
    const modes = new Set(
      proxies.flatMap((proxy) => options.stats.find((stat) => stat.id === proxy.id)?.mode ?? []).map(formatMode),
    );
    const [only = 'pass'] = modes;
    const mode = modes.size > 1 ? 'shape' : only;
    const previous = options.before.find((item) => item.id === id);
    const isSame = previous !== undefined && previous.mode === mode && previous.route === route;
    const rates = proxies.map((proxy) => {
      const { up, down } = ratesOf(proxy.id, options.stats, options.statsBefore);
      return site.nodes.includes(proxy.from) ? { up, down } : { up: down, down: up };
    });
    const trips = connections.flatMap(({ rttMs }) => rttMs ?? []);
    return {
      id,
      kind: site.kind === 'edge' ? 'leaf' : 'gateway',
      from: site.name,
      to: first.name,
      mode,
      route,
      rttMs: trips.length === 0 ? null : Math.min(...trips),
      since: isSame ? previous.since : options.now,
      bytesPerSecond: { up: sum(rates.map(({ up }) => up)), down: sum(rates.map(({ down }) => down)) },
      connections,
    };
  });
}

function sum(values: readonly number[]): number {
  return values.reduce((all, value) => all + value, 0);
}

/**
 * Returns the mode to show for a link. A link that holds back traffic in at least one direction is shown as `hold`,
 * even if it only slows the other direction.
 */
function formatMode(mode: LinkStats['mode']): LinkSnapshot['mode'] {
  return mode.at === 'shape' && (mode.up.held || mode.down.held) ? 'hold' : mode.at;
}

function routeBetween(a: RouteReport, toB: NodeName, b: RouteReport, toA: NodeName): LinkSnapshot['route'] {
  if (a === null && b === null) return 'unknown';
  const yes = (a?.has(toB) === true ? 1 : 0) + (b?.has(toA) === true ? 1 : 0);
  if (yes === 2) return 'connected';
  return yes === 1 ? 'half' : 'none';
}

function ratesOf(
  id: string,
  stats: readonly LinkStats[],
  before: { stats: readonly LinkStats[]; secondsAgo: number } | null,
): { up: number; down: number } {
  const now = stats.find((stat) => stat.id === id);
  const then = before?.stats.find((stat) => stat.id === id);
  if (!now || !then || !before || before.secondsAgo <= 0) return { up: 0, down: 0 };
  const rate = (a: number, b: number): number => Math.max(0, Math.round((b - a) / before.secondsAgo));
  return { up: rate(then.bytesUp, now.bytesUp), down: rate(then.bytesDown, now.bytesDown) };
}

/** Rounds a round-trip time to microseconds, like the servers' own values. */
function roundTrip(ms: number | null | undefined): number | null {
  return ms === null || ms === undefined ? null : Math.round(ms * 1_000) / 1_000;
}
