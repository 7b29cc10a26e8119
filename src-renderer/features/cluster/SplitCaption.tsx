import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { isolationOf } from '#renderer/features/fault/index.ts';
import { viewCatchUp } from './catch-up.ts';
import { formatApart } from './link-view.ts';
import styles from './SplitCaption.module.css';
import type { Box } from './topology/boxes.ts';
import type { Cluster } from './use-cluster.ts';

interface SplitCaptionProps {
  cluster: Cluster;
  box: Box;
}

/**
 * Shows which nodes have no route to each other while links are cut, and whether the chosen group still has its quorum.
 */
export function SplitCaption({ cluster, box }: SplitCaptionProps) {
  const { links, nodes, faults, group } = cluster;
  const isParted = nodes.some(({ name }) => isolationOf(name, links, faults) !== 'none');
  // Hide the caption while CatchUpProgress is shown, because both use the same position.
  if (!cluster.isLive || !isParted || viewCatchUp(group)) return null;
  const words = formatApart(links.filter((link) => link.route === 'none'));
  return (
    <div className={styles.caption} style={{ left: box.x, top: box.y, width: box.width }}>
      {words && <p>{words}</p>}
      {group && <p>{quorumSentence(group)}</p>}
    </div>
  );
}

function quorumSentence({ label, replicas, quorum: { held, needed, online } }: RaftGroup): string {
  const seen = `${online} of ${replicas} online`;
  return held ? `${label} has its quorum, ${seen}.` : `${label} has no quorum: ${seen}, ${needed} needed.`;
}
