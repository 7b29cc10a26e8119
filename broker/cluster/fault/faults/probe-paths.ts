import type { NodeName } from '../../lab/model/node.ts';
import type { Direction } from '../../link/index.ts';
import { together, unproved } from '../evidence/poll-until.ts';
import type { FaultContext } from '../fault-context.ts';
import type { AnyJob, AppliedFault, FaultTarget, Proof } from '../fault.ts';
import { directionOf, joinsOf, nameEnds, type SiteLinkAim } from '../link-aims.ts';
import { faultError } from '../model/fault-errors.ts';
import type { FaultDirection } from '../model/fault.ts';
import type { RouteProbe, ProbeDirection } from '../probe/route-probe.ts';
import { routesOf, type RouteLink } from './on-links.ts';

/** One direction of a link. */
export interface Hop {
  link: string;
  direction: Direction;
}

/** The path between two nodes, or between two sites, with test messages that travel along it. */
export interface ProbePath {
  from: string;
  to: string;
  /** Sends the test messages. `null` if messages did not pass even before the fault. */
  probe: RouteProbe | null;
  /** The links that carry the test messages now; `null` if there is no connection. */
  hops(): Promise<Record<ProbeDirection, Hop | null>>;
}

/**
 * Runs `inject` with the paths that the proof needs: one for each affected route, and one for each affected pair of
 * sites. The paths are opened before the fault begins, and closed after the proof.
 *
 * @throws JetlabError `fault-impossible` if no messages use the affected links. A server sends all messages for
 *   another site over one connection, so a link between two sites can be unused.
 */
export async function withProbePaths(
  job: AnyJob,
  direction: FaultDirection,
  inject: (paths: readonly ProbePath[]) => Promise<AppliedFault>,
): Promise<AppliedFault> {
  const { context, target } = job;
  const paths = await Promise.all([
    ...routesOf(target.links).map((link) => routePath(context, link)),
    ...joinsOf(target.links).map((links) => sitePath(context, links)),
  ]);
  const close = (): void => paths.forEach(({ probe }) => probe?.close());
  try {
    for (const path of paths) await refuseUnused(job, path, probeDirectionsOf(direction));
    const placed = await inject(paths);
    return { ...placed, prove: (signal) => placed.prove(signal).finally(close) };
  } catch (error) {
    close();
    throw error;
  }
}

export function probeDirectionsOf(direction: FaultDirection): readonly ProbeDirection[] {
  return direction === 'both' ? ['forward', 'backward'] : [direction];
}

async function refuseUnused(
  { target }: AnyJob,
  path: ProbePath,
  probeDirections: readonly ProbeDirection[],
): Promise<void> {
  const hops = await path.hops();
  const used = probeDirections.flatMap((probeDirection) => hops[probeDirection] ?? []);
  if (used.length === 0 || used.some((hop) => isOn(target, hop))) return;
  const [first] = used;
  const isOneLink = probeDirections.length > 1 && used.every(({ link }) => link === first?.link);
  const reason = isOneLink
    ? `messages between ${path.from} and ${path.to} pass the link ${first?.link} now`
    : probeDirections.map((probeDirection) => elsewhere(path, probeDirection, hops[probeDirection])).join(', and ');
  throw faultError('fault-impossible', { fault: 'This fault', reason });
}

function isOn({ links }: FaultTarget, hop: Hop | null): boolean {
  return links.some(({ id }) => id === hop?.link);
}

function elsewhere({ from, to }: ProbePath, probeDirection: ProbeDirection, hop: Hop | null): string {
  const [a, b] = probeDirection === 'forward' ? [from, to] : [to, from];
  return `messages from ${a} to ${b} ${hop === null ? 'do not pass' : `pass the link ${hop.link}`} now`;
}

/**
 * Proves the fault in each of the given directions of a path, one after the other. The test messages of a direction may
 * bypass the links that the fault hits: messages from another region can still reach a node through the node's
 * neighbours. The evidence mentions such a bypass.
 */
export async function proveDirections(
  { target }: AnyJob,
  path: ProbePath,
  probeDirections: readonly ProbeDirection[],
  prove: (options: { name: string; direction: ProbeDirection; hop: Hop; probe: RouteProbe }) => Promise<Proof>,
): Promise<Proof> {
  const { probe } = path;
  if (probe === null) return nothingBefore(path);
  const hops = await path.hops();
  const verdicts: Proof[] = [];
  for (const probeDirection of probeDirections) {
    const hop = hops[probeDirection];
    if (hop !== null && isOn(target, hop))
      verdicts.push(await prove({ name: nameEnds(path, probeDirection), direction: probeDirection, hop, probe }));
  }
  const others = probeDirections
    .filter((probeDirection) => !isOn(target, hops[probeDirection]))
    .map((probeDirection) => `Without the fault, ${elsewhere(path, probeDirection, hops[probeDirection])}.`);
  if (verdicts.length === 0) return unproved(others.join(' '));
  const { state, evidence } = together(verdicts);
  return { state, evidence: [evidence, ...others].join(' ') };
}

export function nothingBefore(path: Pick<ProbePath, 'from' | 'to'>): Proof {
  const name = nameEnds(path, 'both');
  return unproved(`${name}: Jetlab could not test it, because messages did not pass before the fault either.`);
}

async function routePath(context: FaultContext, link: RouteLink): Promise<ProbePath> {
  const { id, from, to } = link;
  const hops = {
    forward: { link: id, direction: directionOf(link, 'forward') },
    backward: { link: id, direction: directionOf(link, 'backward') },
  };
  return { from, to, probe: await context.probeRoute(from, to), hops: () => Promise.resolve(hops) };
}

/** Opens a path between two sites. As the ends of the path, it prefers nodes that are connected through `links` now. */
async function sitePath(context: FaultContext, links: readonly SiteLinkAim[]): Promise<ProbePath> {
  const dialers = [...new Set(links.map(({ dialer }) => dialer))];
  const used = (await Promise.all(dialers.map((node) => dialledLinks(context, node)))).flat();
  const carriers = links.filter(({ id }) => used.some((link) => link.id === id));
  const [first = links[0]] = carriers;
  if (first === undefined) throw new Error('no links between sites');
  // Picks the dialers as the senders, because over gateways only the node that opened a connection sends messages
  // through it.
  const a = carriers.find(({ forward }) => forward === 'up')?.dialer ?? endOf(first, 'forward');
  const b = carriers.find(({ forward }) => forward === 'down')?.dialer ?? endOf(first, 'backward');
  const hops = async () => ({ forward: await hopFrom(context, a, b), backward: await hopFrom(context, b, a) });
  return { from: first.from, to: first.to, probe: await context.probeRoute(a, b), hops };
}

/** The node that sends the data in this direction. */
function endOf(link: SiteLinkAim, probeDirection: ProbeDirection): NodeName {
  return directionOf(link, probeDirection) === 'up' ? link.dialer : link.target;
}

/**
 * Returns the link and the direction that a message from `node` takes to the site of `other`. Over gateways, a server
 * sends through the connection that it has opened itself. A leaf connection, which the edge opens, carries both
 * directions.
 */
async function hopFrom(context: FaultContext, node: NodeName, other: NodeName): Promise<Hop | null> {
  const siteOf = (name: NodeName) => context.sites.find(({ nodes }) => nodes.includes(name));
  const leadsTo = (name: NodeName) => (link: { to: NodeName }) => siteOf(name)?.nodes.includes(link.to) === true;
  const own = (await dialledLinks(context, node)).find(leadsTo(other));
  if (own !== undefined) return { link: own.id, direction: 'up' };
  const met = siteOf(other)?.kind === 'edge' ? (await dialledLinks(context, other)).find(leadsTo(node)) : undefined;
  return met === undefined ? null : { link: met.id, direction: 'down' };
}

/** The proxies of the node's outbound connections to other sites; none if it does not answer. */
async function dialledLinks(context: FaultContext, node: NodeName): Promise<{ id: string; to: NodeName }[]> {
  const dialled = await context.dialledBy(node).catch(() => []);
  return dialled.flatMap(({ link }) => link ?? []);
}
