import type { FaultDirection, FaultRecipe, Injection, LinkAim } from '#broker/cluster/fault/model/fault.ts';
import type { LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { siteLinksBetween } from '#broker/cluster/ports/model/port-block.ts';

/**
 * A direction on the selected links. For one route, `forward` is from its first node to its second. For a client link,
 * it is from the applications to the node. For all routes of a node, it is out of that node.
 */
export type Direction = 'forward' | 'backward';

/**
 * The links that a fault control acts on: one route, the client link of a node, all routes of a node, or connections
 * between sites.
 */
export type LinkTarget =
  | { at: 'pair'; id: string; from: NodeName; to: NodeName }
  | { at: 'client'; node: NodeName }
  | { at: 'around'; node: NodeName }
  | SiteTarget;

/**
 * A selection of connections between sites: from one site to all other sites, from one node to another site, or between
 * two nodes.
 */
export interface SiteTarget {
  at: 'site';
  /** The name of a site or of a node. */
  from: string;
  /** The name of the site or node at the other end; `null` for all other sites. */
  to: string | null;
  /** The proxies that carry the connections. */
  links: readonly string[];
  /**
   * Other names by which a fault can refer to the `from` end, such as its nodes. They are needed to tell the fault's
   * direction.
   */
  starts: readonly string[];
}

/**
 * Creates the target for the connections between sites.
 *
 * @param from the name of a site. It may also be a node's name, unless `to` is `null`
 */
export function siteTarget(sites: readonly LabSite[], from: string, to: string | null = null): SiteTarget {
  const nodesAt = (end: string): readonly NodeName[] => sites.find(({ name }) => name === end)?.nodes ?? [end];
  const own = sites.find(({ name, nodes }) => name === from || nodes.includes(from));
  const others =
    to === null ? sites.flatMap(({ nodes }) => nodes).filter((node) => !nodesAt(from).includes(node)) : nodesAt(to);
  const links = siteLinksBetween(sites, nodesAt(from), others).map(({ id }) => id);
  return { at: 'site', from, to, links, starts: [own?.name ?? from, ...(own?.nodes ?? [])] };
}

const BOTH: readonly Direction[] = ['forward', 'backward'];

/** Converts the selected links to the form in which a fault request names them. */
export function aimOf(target: LinkTarget): LinkAim {
  const node = (name: NodeName) => ({ by: 'node', node: name }) as const;
  if (target.at === 'pair') return { from: node(target.from), to: node(target.to) };
  if (target.at === 'site') {
    if (target.to === null) return { site: target.from };
    return { from: node(target.from), ...(isNode(target.to) ? { to: node(target.to) } : { site: target.to }) };
  }
  return target.at === 'client' ? { client: node(target.node) } : { around: node(target.node) };
}

function isNode(name: string): boolean {
  return /^n\d+$/.test(name);
}

/**
 * Names the selected links for the user: "n2–n3", "client link of n1", "routes of n1", "connections of west",
 * "n1–west".
 */
export function targetName(target: LinkTarget): string {
  if (target.at === 'pair') return `${target.from}–${target.to}`;
  if (target.at === 'site') return target.to === null ? `connections of ${target.from}` : `${target.from}–${target.to}`;
  return target.at === 'client' ? `client link of ${target.node}` : `routes of ${target.node}`;
}

/**
 * Names the two directions of the selected links: "n2 → n3" and "n3 → n2", "to n1" and "from n1", "out of n1" and "into
 * n1".
 */
export function directionNames(target: LinkTarget): Record<Direction, string> {
  switch (target.at) {
    case 'pair':
      return { forward: `${target.from} → ${target.to}`, backward: `${target.to} → ${target.from}` };
    case 'client':
      return { forward: `To ${target.node}`, backward: `From ${target.node}` };
    case 'around':
      return { forward: `Out of ${target.node}`, backward: `Into ${target.node}` };
    case 'site':
      return target.to === null
        ? { forward: `Out of ${target.from}`, backward: `Into ${target.from}` }
        : { forward: `${target.from} → ${target.to}`, backward: `${target.to} → ${target.from}` };
  }
}

export function expandDirection(direction: FaultDirection): readonly Direction[] {
  return direction === 'both' ? BOTH : [direction];
}

export function otherDirection(linkDirection: Direction): Direction {
  return linkDirection === 'forward' ? 'backward' : 'forward';
}

type LinkRecipe = Extract<FaultRecipe, { link: unknown }>;

/**
 * Returns the directions of the selected links that a fault affects; empty if it is on other links. Network partitions
 * affect both directions.
 */
export function directionsOn(injection: Injection, target: LinkTarget): readonly Direction[] {
  if (!reaches(injection, target)) return [];
  const { recipe } = injection;
  if (!('link' in recipe)) return BOTH;
  const direction = directionOf(recipe);
  if (direction === 'both') return BOTH;
  const start = startOf(injection, recipe.link);
  const isTurned = target.at === 'site' ? !target.starts.includes(start ?? '') : start !== startOfTarget(target);
  return [isTurned ? otherDirection(direction) : direction];
}

function directionOf(recipe: LinkRecipe): FaultDirection {
  return 'direction' in recipe ? recipe.direction : 'both';
}

function reaches(injection: Injection, target: LinkTarget): boolean {
  switch (target.at) {
    case 'pair':
      return injection.resolved.includes(target.id);
    case 'client':
      return injection.resolved.includes(`client-${target.node}`);
    case 'site':
      return target.links.length > 0 && target.links.every((link) => injection.resolved.includes(link));
    case 'around':
      return 'link' in injection.recipe && 'around' in injection.recipe.link && centreOf(injection) === target.node;
  }
}

/**
 * Returns the node or site that sends in a fault's `forward` direction. Returns `null` for a client link, where the
 * applications send in that direction.
 */
export function startOf(injection: Injection, link: LinkAim): NodeName | null {
  if ('client' in link) return null;
  if ('around' in link) return centreOf(injection);
  if ('site' in link && !('from' in link)) return link.site;
  if (link.from.by === 'node') return link.from.node;
  if ('site' in link) return centreOf(injection);
  const to = link.to;
  return to.by === 'node' ? (injection.nodes.find((node) => node !== to.node) ?? null) : (injection.nodes[0] ?? null);
}

function startOfTarget(target: Exclude<LinkTarget, SiteTarget>): NodeName | null {
  if (target.at === 'client') return null;
  return target.at === 'pair' ? target.from : target.node;
}

/**
 * Returns the node that all links of a fault have in common, such as n1 for n1-n2 and n1-n3; `null` if there is none.
 */
function centreOf(injection: Injection): NodeName | null {
  const { recipe, resolved } = injection;
  if ('link' in recipe && 'around' in recipe.link && recipe.link.around.by === 'node') return recipe.link.around.node;
  const [first = [], ...rest] = resolved.filter((name) => /^n\d+-n\d+$/.test(name)).map((name) => name.split('-'));
  return first.find((end) => rest.every((ends) => ends.includes(end))) ?? null;
}
