import { useClusterView } from '#renderer/state/cluster-view.ts';
import { useView } from '#renderer/state/view.ts';
import type { Cluster } from '../use-cluster.ts';
import { JoinInspector } from './JoinInspector.tsx';
import { LinkInspector } from './LinkInspector.tsx';
import { NodeInspector } from './NodeInspector.tsx';
import { NothingChosen } from './NothingChosen.tsx';

/** The details of the selection in the topology view. */
export function ClusterInspector({ cluster }: { cluster: Cluster }) {
  const selection = useClusterView((state) => state.selection);
  const showInspector = useView((state) => state.showInspector);
  const close = () => showInspector(false);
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
