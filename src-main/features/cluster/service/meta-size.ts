import { pollUntil } from '#basics/node/wait/index.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { NodeMonitor } from '#broker/cluster/monitor/index.ts';

/**
 * How long to wait for a node to report the correct size of the meta group. A new meta leader counts only the members
 * that have contacted it. On a busy machine, it took up to 6 s to count them all.
 */
const RETRY = { forMs: 15_000, pauseMs: 250 };

/**
 * Returns the nodes that report a wrong size of the meta group and do not correct it soon. A server guesses the size at
 * its very first start. After a wrong guess, a network partition can give the lab two meta leaders. Only one of them
 * stays leader after the partition, and the other side deletes its streams.
 */
export async function wrongMetaSizes(
  nodes: readonly NodeName[],
  monitorOf: (node: NodeName) => Pick<NodeMonitor, 'jsz'> | null,
  over: AbortSignal,
  retry = RETRY,
): Promise<NodeName[]> {
  const wrongNodes = async (): Promise<NodeName[]> => {
    const sizes = await Promise.all(nodes.map((node) => sizeFor(monitorOf(node))));
    return nodes.filter((_, i) => sizes[i] !== undefined && sizes[i] !== nodes.length);
  };
  return pollUntil(wrongNodes, (wrong) => wrong.length === 0, {
    timeoutMs: retry.forMs,
    everyMs: retry.pauseMs,
    signal: over,
  });
}

async function sizeFor(monitor: Pick<NodeMonitor, 'jsz'> | null): Promise<number | undefined> {
  const jsz = await monitor?.jsz('summary').catch(() => null);
  return jsz?.meta_cluster?.cluster_size;
}
