import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import styles from './Legend.module.css';
import type { Cluster } from './use-cluster.ts';

/**
 * The message about a lost quorum. It takes the place of the topology view's legend, so that it covers nothing and no
 * node card has to move.
 */
export function QuorumLine({ cluster: { lab, groups }, inset }: { cluster: Cluster; inset: number }) {
  const up = lab.nodes.filter((n) => n.state.at === 'ready' || n.state.at === 'joining').length;
  const lost = groups.filter((g) => !g.quorum.held).length;
  const which = lost > 0 ? `${counted(lost, 'group')} without quorum` : 'the meta group has no quorum';
  return (
    <p className={styles.quorum} style={{ left: inset, right: inset }} role="alert">
      <Icon name="down" size={14} />
      <b>
        No quorum: {up} of {lab.nodes.length} nodes up, {which}.
      </b>
      <span className="ellipsis">They accept no writes until a majority of their servers is up. Start a node.</span>
    </p>
  );
}
