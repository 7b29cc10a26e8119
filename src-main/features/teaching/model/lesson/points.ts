import { NODE_ROLES, POINTS, type NodeRole, type PointName } from '#features/cluster/model/points.ts';

/** The names of all elements that a lesson can point at. */
export const POINT_NAMES = Object.keys(POINTS) as [PointName, ...PointName[]];

/**
 * Returns the node role in the name of a screen element: `leader` for `node.leader.kill`. Returns `null` for names
 * without a role, such as `node.n1.kill` or `streams.list`.
 */
export function roleIn(name: PointName): NodeRole | null {
  const [group, node = ''] = name.split('.');
  return group === 'node' && node in NODE_ROLES ? (node as NodeRole) : null;
}

/**
 * Returns the description of a screen element that a lesson can point at. A name with a node that is not listed, such
 * as `node.n7`, gets the description of `node.named`.
 */
export function pointOf(name: PointName): (typeof POINTS)[PointName] {
  return POINTS[name in POINTS ? name : (name.replace(/^node\.n\d+/, 'node.named') as PointName)];
}
