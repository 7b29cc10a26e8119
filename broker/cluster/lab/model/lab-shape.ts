import { z } from 'zod';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { foundingMembers, LabMembers } from '../../member/model/lab-members.ts';
import type { NodeName } from './node.ts';

/**
 * How many nodes a lab of one cluster can have. Even numbers are left out, because four nodes tolerate no more failures
 * than three.
 */
export const LabSize = z.union([z.literal(1), z.literal(3), z.literal(5)]);
export type LabSize = z.infer<typeof LabSize>;

export const LAB_SIZES: readonly LabSize[] = [1, 3, 5];
export const DEFAULT_SIZE: LabSize = 3;

/** The name of a region or an edge. A region uses it as its cluster name, and an edge as its JetStream domain. */
export const SiteName = z
  .string()
  .regex(/^(?!n\d+$)[a-z][a-z0-9-]{0,15}$/, 'a name of a-z, 0-9 and -, at most 16 characters, and not n1, n2, …');
export type SiteName = z.infer<typeof SiteName>;

/** The JetStream domain of the regions, if the lab has edges. */
export const HUB_DOMAIN = 'hub';
/** The name of the cluster in a lab that has only one. */
const ONLY_CLUSTER = 'lab';

/**
 * The topology of a lab with several sites. Its regions are clusters that are joined by gateways and share one
 * JetStream. Each of its edges has a JetStream of its own.
 */
export const JoinedShape = z
  .strictObject({
    regions: z
      .array(z.strictObject({ name: SiteName, nodes: z.union([z.literal(1), z.literal(3)]) }))
      .min(1)
      .max(2),
    /** Single servers, joined to the first region by a leaf connection. */
    edges: z.array(SiteName).max(3).default([]),
  })
  .superRefine(({ regions, edges }, ctx) => {
    const names = [...regions.map(({ name }) => name), ...edges];
    const twice = names.find((name, at) => names.indexOf(name) !== at);
    const refuse = (message: string): void => ctx.addIssue({ code: 'custom', message });
    if (twice !== undefined) refuse(`two sites are named ${twice}`);
    if (edges.includes(HUB_DOMAIN))
      refuse(`${HUB_DOMAIN} is the JetStream domain of the regions: name the edge otherwise`);
    if (names.length < 2) refuse('a shape needs two regions, or an edge');
  });
export type JoinedShape = z.infer<typeof JoinedShape>;

/** A topology that a lab can be given: either the number of nodes of its only cluster, or its regions and edges. */
export const PlainShape = z.union([LabSize, JoinedShape]);
export type PlainShape = z.infer<typeof PlainShape>;

/** The lab's topology: the one that the user chose or, once nodes were added or removed, the list of its members. */
export const LabShape = z.union([LabSize, JoinedShape, LabMembers]);
export type LabShape = z.infer<typeof LabShape>;

/** Whether nodes were added to the lab or removed from it. */
export function isChanged(shape: LabShape): shape is LabMembers {
  return typeof shape === 'object' && 'members' in shape;
}

/**
 * Returns the members of a lab. Returns `null` for a lab of one server or of several sites, because nodes cannot be
 * added to such a lab or removed from it.
 */
export function membersOf(shape: LabShape): LabMembers | null {
  if (shape === 3 || shape === 5) return foundingMembers(shape);
  return isChanged(shape) ? shape : null;
}

/** Predefined lab topologies, which the user can choose by name. */
export const NAMED_SHAPES = {
  regions: {
    regions: [
      { name: 'east', nodes: 3 },
      { name: 'west', nodes: 3 },
    ],
    edges: [],
  },
  edge: { regions: [{ name: 'centre', nodes: 3 }], edges: ['shop'] },
} as const satisfies Record<string, JoinedShape>;

/** A region, or an edge. */
export const LabSite = z.object({
  name: SiteName,
  kind: z.enum(['region', 'edge']),
  nodes: z.array(z.string()),
  /**
   * The lab's members, set only if nodes were added or removed. Ports and routes are then derived from their port
   * slots, not from the order of `nodes`.
   */
  changed: LabMembers.optional(),
});
export type LabSite = z.infer<typeof LabSite>;

/** The sites of a lab with the names of their nodes: n1, n2 and so on, regions first. */
export function sitesOf(shape: LabShape): LabSite[] {
  if (isChanged(shape)) {
    return [{ name: ONLY_CLUSTER, kind: 'region', nodes: shape.members.map(({ name }) => name), changed: shape }];
  }
  const { regions, edges } =
    typeof shape === 'number' ? { regions: [{ name: ONLY_CLUSTER, nodes: shape }], edges: [] } : shape;
  let last = 0;
  const next = (count: number): NodeName[] => Array.from({ length: count }, () => `n${(last += 1)}`);
  return [
    ...regions.map(({ name, nodes }) => ({ name, kind: 'region' as const, nodes: next(nodes) })),
    ...edges.map((name) => ({ name, kind: 'edge' as const, nodes: next(1) })),
  ];
}

/** Returns the sites of a lab that has only one cluster, with these nodes. */
export function onlySite(nodes: readonly NodeName[]): LabSite[] {
  return [{ name: ONLY_CLUSTER, kind: 'region', nodes: [...nodes] }];
}

export function nodesOf(shape: LabShape): NodeName[] {
  return sitesOf(shape).flatMap(({ nodes }) => nodes);
}

/** The nodes that share one JetStream: those of all regions. */
export function regionNodes(sites: readonly LabSite[]): NodeName[] {
  return sites.flatMap(({ kind, nodes }) => (kind === 'region' ? nodes : []));
}

/** The most replicas that a stream can have: the size of the largest region, because a stream lives in one region. */
export function maxReplicas(shape: LabShape): number {
  return Math.max(...sitesOf(shape).map(({ nodes }) => nodes.length));
}

/**
 * Returns the placement and replica count that a stream gets when the lab changes to another topology. The stream moves
 * to the new region that has the name of its old region, else to the region at the same position in the list, else to
 * the first region. `placement.cluster` is set to the chosen region. For the first region, it is set only if the new
 * lab has several regions and the old placement named a cluster.
 *
 * @param holders the nodes that have a replica now
 */
export function fittedStream(
  { placement, num_replicas = 1 }: Pick<StreamConfig, 'placement' | 'num_replicas'>,
  holders: readonly NodeName[],
  from: LabShape,
  to: LabShape,
): Pick<StreamConfig, 'placement' | 'num_replicas'> {
  const [before = [], after = []] = [from, to].map((shape) => sitesOf(shape).filter(({ kind }) => kind === 'region'));
  const at = before.findIndex(({ nodes }) => nodes.some((node) => holders.includes(node)));
  const region = after.find(({ name }) => name === before[at]?.name) ?? after[at] ?? after[0];
  const nodes = region?.nodes ?? [];
  const isNamed = region !== after[0] || (after.length > 1 && (placement?.cluster ?? '') !== '');
  const known = [...nodes, ...(region?.changed?.members.flatMap(({ replaces }) => replaces) ?? [])];
  const tags = (placement?.tags ?? []).filter((tag) => !tag.startsWith('node:') || known.includes(tag.slice(5)));
  return {
    ...((isNamed || tags.length > 0) && { placement: { cluster: isNamed ? region?.name : '', tags } }),
    // In a lab with a single node every stream has one replica, so that count says nothing about what the stream needs.
    // Such a stream gets up to three replicas in a larger lab.
    num_replicas: Math.min(maxReplicas(from) === 1 ? 3 : num_replicas, nodes.length),
  };
}

/** A shape in a few words: "3 nodes", "east with 3 nodes, west with 3 nodes", "centre with 3 nodes, edge shop". */
export function formatShape(shape: LabShape): string {
  const nodes = (count: number): string => `${count} ${count === 1 ? 'node' : 'nodes'}`;
  if (typeof shape === 'number') return nodes(shape);
  if (isChanged(shape)) return `${nodes(shape.members.length)} (${nodesOf(shape).join(', ')})`;
  return [
    ...shape.regions.map((region) => `${region.name} with ${nodes(region.nodes)}`),
    ...shape.edges.map((name) => `edge ${name}`),
  ].join(', ');
}
