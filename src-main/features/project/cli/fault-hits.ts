import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { consumerGroupId, streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';

/** A stream, or a consumer as `STREAM/CONSUMER`, with its leader when the run began. */
export interface Led {
  name: string;
  leader: NodeName | null;
}

/** Whether the faults hit a leader. A route counts only if it leads to another replica, unless there is none. */
export interface Hit extends Led {
  isHit: boolean;
  /** Set if the faults hit only links of the leader's node. `links` has their names. */
  isOnlyLinks?: true;
  links?: string[];
}

type Fault = Pick<Injection, 'recipe' | 'nodes' | 'resolved'>;

/** @param replicas the nodes of the stream */
export function hitOf(faults: readonly Fault[], { name, leader }: Led, replicas: readonly NodeName[]): Hit {
  const targets = leader === null ? [] : faults.flatMap((fault) => targetsOf(fault, name, leader, replicas));
  const isOnlyLinks = targets.length > 0 && !targets.includes(leader ?? '');
  return { name, leader, isHit: targets.length > 0, ...(isOnlyLinks && { isOnlyLinks, links: [...new Set(targets)] }) };
}

function targetsOf({ recipe, nodes, resolved }: Fault, name: string, leader: NodeName, replicas: readonly NodeName[]) {
  if (!nodes.includes(leader) || isOfClientLink(recipe)) return [];
  const [stream = '', consumer] = name.split('/');
  const group = consumer === undefined ? streamGroupId(stream) : consumerGroupId(stream, consumer);
  // A step-down leaves the node's other leaders alone.
  if (recipe.kind === 'leader.step-down' && recipe.group !== group) return [];
  return resolved.filter((target) => {
    const ends = nodes.filter((node) => `-${target}-`.includes(`-${node}-`));
    if (ends.length === 0) return true;
    return ends.includes(leader) && (replicas.length < 2 || ends.every((node) => replicas.includes(node)));
  });
}

/**
 * Chooses the node for the leaders: one that has a replica of the most streams. Among those it prefers the leader of a
 * consumer, because moving that would drop the waiting pulls of the user's workers, and then that of a stream.
 *
 * @param aimed the node that the experiment names. It comes first, if a stream has a replica there
 */
export function commonNode(
  streams: readonly (Led & { replicas: readonly NodeName[] })[],
  consumers: readonly Led[],
  aimed: NodeName | null,
) {
  const leaders = [...consumers, ...streams].flatMap(({ leader }) => leader ?? []);
  const countOn = (node: NodeName): number => streams.filter(({ replicas }) => replicas.includes(node)).length;
  if (aimed !== null && countOn(aimed) > 0) return aimed;
  return [...leaders, ...streams.flatMap(({ replicas }) => replicas)].toSorted((a, b) => countOn(b) - countOn(a))[0];
}

/** Whether the faults hit the client link of a node. */
export function hitsClientLink(faults: readonly Fault[], node: NodeName | null): boolean {
  return faults.some(({ recipe, nodes }) => isOfClientLink(recipe) && node !== null && nodes.includes(node));
}

function isOfClientLink(recipe: Fault['recipe']): boolean {
  return 'link' in recipe && 'client' in recipe.link;
}
