import type { NodeAim } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { consumerOf, holdersOf, leaderOf, type ReplicaReports } from './replica-reports.ts';

/**
 * Returns the node that has the role named by `aim`, such as leader, according to `reports`. Returns `null` if no node
 * has that role.
 */
export function nodeOf(aim: NodeAim, reports: ReplicaReports, replicas: number): NodeName | null {
  if (aim.by === 'node') return aim.node;
  if (aim.by !== 'leader' && aim.by !== 'follower') return null;
  const consumer = aim.group.split('/')[2];
  const leader =
    consumer === undefined
      ? leaderOf(reports, replicas)
      : (consumerOf(reports, consumer, replicas)?.cluster?.leader ?? null);
  if (aim.by === 'leader' || leader === null) return aim.by === 'leader' ? leader : null;
  return holdersOf(reports).find(([node]) => node !== leader)?.[0] ?? null;
}

/**
 * Returns a copy of `value` in which every `{ by: 'load-client' }` is replaced with `{ by: 'node', node }`.
 *
 * @param node the node that the first publisher is connected to; if `null`, nothing is replaced
 */
export function withLoadClient<T>(value: T, node: NodeName | null): T {
  if (typeof value !== 'object' || value === null) return value;
  if ('by' in value && value.by === 'load-client' && node !== null) return { by: 'node', node } as T;
  if (Array.isArray(value)) return value.map((item: unknown) => withLoadClient(item, node)) as T;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withLoadClient(inner, node)])) as T;
}
