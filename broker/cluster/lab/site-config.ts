import type { ServerConfig } from '../config/server-config.ts';
import { predecessorOf, type LabMembers } from '../member/model/lab-members.ts';
import { dialsOfSlot, ringLinks, siteLinksOf, type PortBlock } from '../ports/model/port-block.ts';
import { HUB_DOMAIN, type LabSite } from './model/lab-shape.ts';
import type { NodeName } from './model/node.ts';

/** Ports on which nothing listens. They are used to pad a node's list of routes; `padded` explains why. */
const NOWHERE = [1, 2, 3, 4, 5];

/** The cluster settings of a node, and its settings for reaching the other sites. */
export function configOfSite(
  node: NodeName,
  sites: readonly LabSite[],
  block: PortBlock,
): Pick<ServerConfig, 'cluster' | 'joined' | 'member'> {
  const site = sites.find(({ nodes }) => nodes.includes(node));
  if (site === undefined) throw new Error(`${node} belongs to no site`);
  if (site.changed) return configOfMember(node, site.name, site.changed, block);
  const portsOf = (links: readonly { id: string }[]): number[] => links.flatMap(({ id }) => block.links[id] ?? []);
  const siteLinks = siteLinksOf(sites).filter(({ from }) => from === node);
  if (site.kind === 'edge') return { cluster: null, joined: { domain: site.name, leafDials: portsOf(siteLinks) } };
  const { gateway, leaf, route = 0 } = block.nodes[node] ?? {};
  const remotes = sites.flatMap(({ name, kind, nodes }) => {
    const links = siteLinks.filter(({ to }) => nodes.includes(to));
    return kind === 'region' && name !== site.name ? [{ name, dials: portsOf(links) }] : [];
  });
  const dials = portsOf(ringLinks(site.nodes).filter(({ from }) => from === node));
  const isAlone = sites.length === 1 && site.nodes.length === 1;
  const isJoined = sites.length > 1;
  return {
    cluster: isAlone ? null : { name: site.name, dials: padded(dials, site.nodes.length, isJoined, route) },
    ...(isJoined && {
      joined: {
        domain: sites.some(({ kind }) => kind === 'edge') ? HUB_DOMAIN : undefined,
        gateway: gateway === undefined ? undefined : { port: gateway, remotes },
        leafPort: leaf,
      },
    }),
  };
}

function configOfMember(
  node: NodeName,
  cluster: string,
  lab: LabMembers,
  { base, nodes }: PortBlock,
): Pick<ServerConfig, 'cluster' | 'member'> {
  const { slot = 0, replaces = [] } = lab.members.find(({ name }) => name === node) ?? {};
  const dials = dialsOfSlot(base, lab.founded, slot);
  // Pad the list of routes, for the reason given at `padded`. That reason applies here too, because after a reset all
  // members start with empty stores, as at their very first start.
  const padding = [...NOWHERE, nodes[node]?.route ?? 0].slice(0, Math.max(0, lab.members.length - dials.length));
  // A replacement node advertises the client port that it will take over, so that no client learns its temporary port.
  const announced = nodes[predecessorOf(lab, node)?.name ?? node]?.client ?? 0;
  return {
    cluster: { name: cluster, dials: [...dials, ...padding] },
    member: { number: slot + 1, replaces, announced },
  };
}

/**
 * Pads a node's list of route ports with unused ports. At its very first start, a server takes the number of its
 * configured routes and gateway addresses as the size of the meta group, so a short list makes the quorum too small.
 * With two routes in a cluster of five, 4 of 17 clusters began with a wrong size, and a network partition could then
 * give them two leaders. In a cluster of three, one route was enough in 18 of 18 starts.
 *
 * @param own the server's own route port. A region of one node gets a route to itself, because JetStream needs a route.
 */
function padded(dials: readonly number[], nodes: number, isJoined: boolean, own: number): number[] {
  if (nodes === 1) return [own];
  return nodes === 5 || isJoined ? [...dials, ...NOWHERE].slice(0, nodes) : [...dials];
}
