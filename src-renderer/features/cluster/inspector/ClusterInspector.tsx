import { ChangeInspector, isRecent } from '#renderer/features/member/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { useView } from '#renderer/state/view.ts';
import { WhenLoaded } from '#renderer/ui/lazy-part.tsx';
import type { Cluster } from '../use-cluster.ts';
import styles from './inspector.module.css';
import { JoinInspector } from './JoinInspector.tsx';
import { LinkInspector } from './LinkInspector.tsx';
import { NodeInspector } from './NodeInspector.tsx';
import { NothingChosen } from './NothingChosen.tsx';

/** The details of the selection in the topology view. */
export function ClusterInspector({ cluster }: { cluster: Cluster }) {
  const selection = useClusterView((state) => state.selection);
  const showInspector = useView((state) => state.showInspector);
  const close = () => showInspector(false);
  const operation = useTopic(cluster.hasFigures ? 'member.operation' : null, null);
  const isGone = selection.at === 'node' && !cluster.nodes.some(({ name }) => name === selection.node);
  // Show the latest change of cluster membership if the user selected it, or if the selected node has been removed. If
  // nothing is selected, also show a recent change, even one started from the command line or a lesson.
  if (
    operation &&
    (selection.at === 'change' || isGone || (selection.at === 'nothing' && isRecent(operation, cluster.now)))
  ) {
    return (
      <div className={selection.at === 'change' ? styles.asked : styles.besideOnly}>
        <WhenLoaded>
          <ChangeInspector operation={operation} now={cluster.now} onClose={close} />
        </WhenLoaded>
      </div>
    );
  }
  if (selection.at === 'node') {
    const node = cluster.nodes.find((n) => n.name === selection.node);
    if (node) return <NodeInspector node={node} cluster={cluster} onClose={close} />;
  }
  if (selection.at === 'link') {
    const link = cluster.links.find((l) => l.id === selection.link);
    if (link) return <LinkInspector link={link} cluster={cluster} onClose={close} />;
    const join = cluster.joins.find((join) => join.id === selection.link);
    if (join) return <JoinInspector join={join} cluster={cluster} onClose={close} />;
  }
  return <NothingChosen cluster={cluster} onClose={close} />;
}
