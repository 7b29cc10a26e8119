import { USUAL_REPLICAS, usualReplicasOf } from '#broker/cluster/lab/model/topology.ts';
import { integer } from '#cli/arguments.ts';
import { valueOf, type Lab } from '#cli/lab.ts';

/** The `--replicas` option of the commands that create a bucket or a stream. */
export const REPLICAS = [
  '--replicas <n>',
  `how many nodes store it (default: ${USUAL_REPLICAS}, or all if there are fewer)`,
  integer(1, 5),
] as const;

/** The default number of replicas for a new stream or bucket. */
export async function usualReplicas(lab: Lab): Promise<number> {
  const target = await valueOf(lab, 'site.state', null);
  // Count the nodes only in the lab. On remote servers, counting needs the list of all streams, which the login may not
  // be allowed to read.
  const snapshot = target.kind === 'lab' ? await valueOf(lab, 'lab.snapshot', null) : { nodes: [] };
  return usualReplicasOf(target, snapshot);
}
