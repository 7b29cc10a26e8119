import type { LogLine, NodeName } from '#broker/cluster/lab/model/node.ts';
import type { ItemSource } from '#platform/rpc/serve.ts';
import type { LabService } from './lab-service.ts';

/**
 * Returns a feed of the log lines of the given nodes, or of all nodes, that continues across restarts of the lab. After
 * a restart it sends only the new lines; subscribers keep the earlier ones.
 */
export function logSource(lab: LabService, chosen: readonly NodeName[] | 'all'): ItemSource<LogLine> {
  return {
    subscribe(deliver) {
      const stops: (() => void)[] = [];
      const stop = (): void => stops.splice(0).forEach((end) => end());
      const attach = (): void => {
        stop();
        const run = lab.runOrNull;
        if (run === null) return;
        let isFresh = true;
        const followed = new Set<NodeName>();
        const follow = (wanted: readonly NodeName[]): void => {
          const nodes = wanted.filter((node) => !followed.has(node));
          if (nodes.length === 0) return;
          for (const node of nodes) followed.add(node);
          const end = run.host.followLog(nodes, (items, dropped) => {
            deliver({ items, dropped }, isFresh);
            isFresh = false;
          });
          stops.push(end);
        };
        follow(chosen === 'all' ? lab.status.allNodes : chosen);
        if (chosen === 'all') stops.push(run.cluster.onLayout(({ nodes }) => follow(nodes)));
      };
      deliver({ items: [], dropped: 0 }, true);
      const unlisten = lab.onRun(attach);
      attach();
      return () => {
        unlisten();
        stop();
      };
    },
  };
}
