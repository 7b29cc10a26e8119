import { nodeAsset } from '#features/history/model/asset.ts';
import { goesOnAt, isolationOf, markNode, NodeFaults } from '#renderer/features/fault/index.ts';
import { ConfigView, LogView } from '#renderer/features/monitor/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useClusterView, type NodeTab } from '#renderer/state/cluster-view.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { historyPath } from '#renderer/state/paths.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector } from '#renderer/ui/Inspector.tsx';
import { WhenLoaded } from '#renderer/ui/lazy-part.tsx';
import { Plate } from '#renderer/ui/Plate.tsx';
import { TabBar, TabPanel, Tabs } from '#renderer/ui/Tabs.tsx';
import { clockMs } from '#renderer/ui/times.ts';
import { viewNode } from '../node-view.ts';
import type { ShownNode } from '../shown-cluster.ts';
import type { Cluster } from '../use-cluster.ts';
import styles from './inspector.module.css';
import { NodeConnections } from './NodeConnections.tsx';
import { NodeFacts } from './NodeFacts.tsx';

interface NodeInspectorProps {
  node: ShownNode;
  cluster: Cluster;
  onClose: () => void;
}

/** The inspector for one node, with tabs for its details, log, configuration and connections. */
export function NodeInspector({ node, cluster, onClose }: NodeInspectorProps) {
  const tab = useClusterView((state) => state.nodeTab);
  const openNode = useClusterView((state) => state.openNode);
  const connections = useTopic(cluster.isLive ? 'node.connections' : null, { nodes: [node.name] })?.filter(
    ({ own }) => !own,
  );
  const view = viewNode(node.state, node.vitals?.startedAt ?? null, cluster.now, goesOnAt(node.name, cluster.faults));
  const member = cluster.group?.members.find((m) => m.node === node.name);
  const marks = markNode(node.name, cluster.links, cluster.faults);
  const faults = cluster.faults.filter((fault) => fault.nodes.includes(node.name));
  const role = view.presence === 'gone' ? 'down' : member && (member.role === 'leader' ? 'leader' : 'follower');
  return (
    <Inspector
      label={`Node ${node.name}`}
      onClose={onClose}
      head={
        <>
          <Plate name={node.name} role={role} />
          <h2>{node.isKnown ? view.word : 'Not known'}</h2>
          {marks[0] && <Chip kind={marks[0].tone}>{marks[0].word}</Chip>}
          {node.isKnown && node.state.since > 0 && !marks[0] && (
            <span className={styles.since}>since {clockMs(node.state.since)}</span>
          )}
        </>
      }
    >
      <Tabs<NodeTab> selected={tab} onSelect={(id) => openNode(node.name, id)}>
        <TabBar
          label={`About ${node.name}`}
          tabs={[
            { id: 'node', label: 'Node' },
            { id: 'faults', label: 'Faults', count: faults.length > 0 ? faults.length : undefined },
            { id: 'log', label: 'Log' },
            { id: 'config', label: 'Config' },
            { id: 'connections', label: 'Clients', count: connections?.length },
          ]}
        />
        <TabPanel id="node" className={styles.panel}>
          <NodeFacts node={node} cluster={cluster} />
          <h3 className={styles.logHead}>
            <span>
              <Icon name="terminal" size={14} />
              Log of {node.name}
            </span>
            <PathLink to={historyPath(nodeAsset(node.name))}>History</PathLink>
          </h3>
          <div className={styles.log}>
            <WhenLoaded>
              <LogView key={node.name} nodes={[node.name]} isNarrow />
            </WhenLoaded>
          </div>
        </TabPanel>
        <TabPanel id="faults" className={styles.panel}>
          <NodeFaults
            key={node.name}
            node={node.name}
            faults={cluster.faults}
            isLive={cluster.isLive}
            isDown={view.presence === 'gone'}
            isolation={isolationOf(node.name, cluster.links, cluster.faults)}
          />
        </TabPanel>
        <TabPanel id="log" className={styles.panel}>
          <WhenLoaded>
            <LogView key={node.name} nodes={[node.name]} isNarrow />
          </WhenLoaded>
        </TabPanel>
        <TabPanel id="config" className={styles.panel}>
          <WhenLoaded>
            <ConfigView node={node.name} startedAt={node.vitals?.startedAt ?? null} />
          </WhenLoaded>
        </TabPanel>
        <TabPanel id="connections" className={styles.panel}>
          <NodeConnections connections={connections} isLive={cluster.isLive} />
        </TabPanel>
      </Tabs>
    </Inspector>
  );
}
