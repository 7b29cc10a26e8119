import { useState } from 'react';
import { LabOnly } from '#renderer/features/connection/index.ts';
import { HealthTab } from '#renderer/features/health/index.ts';
import { HistoryTab } from '#renderer/features/history/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { pointMark } from '#renderer/state/points.ts';
import { currentTarget, navigate, partsOf, usePath } from '#renderer/state/route.ts';
import { BarLinks } from '#renderer/ui/BarLinks.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { ConfigTab } from './ConfigTab.tsx';
import { ConnectionsTab } from './ConnectionsTab.tsx';
import { LogView } from './LogView.tsx';
import styles from './MonitorScreen.module.css';

const tabs = [
  { id: 'health', label: 'Health' },
  { id: 'logs', label: 'Logs', ...pointMark('monitor.logs') },
  { id: 'connections', label: 'Clients', ...pointMark('monitor.connections') },
  { id: 'configuration', label: 'Configuration' },
  { id: 'history', label: 'History' },
] as const;

const OF_THE_LAB = {
  logs: 'The log of each node',
  connections: 'The list of connections',
  configuration: 'The configuration of each node',
};

/**
 * The Monitor screen, with tabs for health and for the logs, client connections and configuration of all nodes, at
 * paths such as `/monitor/logs`.
 */
export function MonitorScreen() {
  const nodes = useTopic('lab.snapshot', null)?.nodes ?? [];
  const isLive = useMoment((state) => state.moment.at === 'live');
  const [, wanted] = partsOf(usePath());
  const currentTab = tabs.find(({ id }) => id === wanted)?.id ?? 'health';
  const isRemote = currentTarget() !== null;
  // Servers outside the lab do not give Jetlab their logs and configuration, so list no nodes for them.
  const names = isRemote ? [] : nodes.map((node) => node.name);
  return (
    <div className="fill-column">
      <ScreenBar title="Monitor">
        <BarLinks
          label="Monitor"
          onGo={navigate}
          links={tabs.map(({ id, ...link }) => ({ ...link, to: `/monitor/${id}`, isCurrent: id === currentTab }))}
        />
      </ScreenBar>
      {!isLive && (
        <div className={styles.note}>
          <Note kind="late">
            The timeline shows a past moment. Logs end there. Findings, connections and configuration are not recorded.
          </Note>
        </div>
      )}
      {currentTab === 'health' && isLive && <HealthTab />}
      {isRemote && currentTab !== 'health' && currentTab !== 'history' && <LabOnly title={OF_THE_LAB[currentTab]} />}
      {names.length > 0 && currentTab === 'logs' && <LogsTab nodes={names} />}
      {names.length > 0 && currentTab === 'connections' && <ConnectionsTab nodes={names} />}
      {names.length > 0 && currentTab === 'configuration' && <ConfigTab nodes={nodes} />}
      {currentTab === 'history' && <HistoryTab />}
    </div>
  );
}

/** The logs of all nodes merged, or of one. */
function LogsTab({ nodes }: { nodes: readonly string[] }) {
  const [node, setNode] = useState('all');
  const shown = nodes.includes(node) ? [node] : nodes;
  return (
    <LogView key={shown.join(' ')} nodes={shown}>
      <Segmented
        label="Nodes"
        options={[{ id: 'all', label: 'All nodes' }, ...nodes.map((name) => ({ id: name, label: name }))]}
        value={shown.length === 1 && nodes.length > 1 ? node : 'all'}
        onChange={setNode}
      />
    </LogView>
  );
}
