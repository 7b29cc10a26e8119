import { DEFAULT_SIZE, NAMED_SHAPES, type LabShape } from '#broker/cluster/lab/model/lab-shape.ts';
import { startTestCluster } from '#broker/testing/index.ts';
import { familyOf } from './processes.ts';
import { median, spread } from './statistics.ts';

/**
 * Measures labs of several shapes in alternating rounds: the time from the start until every node is ready, and the
 * memory of the servers at that moment.
 */
export async function shapes({ rounds }: { rounds: number }): Promise<object> {
  const labs: Record<string, LabShape> = { three: DEFAULT_SIZE, ...NAMED_SHAPES };
  const ready: Record<string, number[]> = {};
  const megabytes: Record<string, number[]> = {};
  for (let round = 0; round < rounds; round++) {
    for (const [name, servers] of Object.entries(labs)) {
      await using lab = await startTestCluster({ servers, start: false });
      const startedAt = performance.now();
      await lab.cluster.start();
      (ready[name] ??= []).push(performance.now() - startedAt);
      const bytes = lab.nodes
        .flatMap((node) => familyOf(lab.pid(node)))
        .reduce((sum, figures) => sum + figures.residentBytes, 0);
      (megabytes[name] ??= []).push(bytes / 1e6);
    }
  }
  const three = median(ready['three'] ?? []);
  return Object.fromEntries(
    Object.keys(labs).map((name) => [
      name,
      {
        readyMs: spread(ready[name] ?? [], 0),
        toThreeNodes: Number((median(ready[name] ?? []) / three).toFixed(2)),
        memoryMB: spread(megabytes[name] ?? [], 0),
      },
    ]),
  );
}
