import { useState } from 'react';
import type { JoinSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { LinkFaultsPanel, siteTarget, touching } from '#renderer/features/fault/index.ts';
import { LogView } from '#renderer/features/monitor/index.ts';
import { useClusterView, type LinkTab } from '#renderer/state/cluster-view.ts';
import { openTarget } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { bytes } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { WhenLoaded } from '#renderer/ui/lazy-part.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { TabBar, TabPanel, Tabs } from '#renderer/ui/Tabs.tsx';
import { clockMs } from '#renderer/ui/times.ts';
import { joinScopes } from '../join-scopes.ts';
import { formatRtt, viewJoin } from '../link-view.ts';
import type { Cluster } from '../use-cluster.ts';
import styles from './inspector.module.css';

interface JoinInspectorProps {
  join: JoinSnapshot;
  cluster: Cluster;
  onClose: () => void;
}

/**
 * The inspector for the connections between two sites. It shows their faults, what the servers report, and the logs at
 * both ends.
 */
export function JoinInspector({ join, cluster, onClose }: JoinInspectorProps) {
  const tab = useClusterView((state) => state.linkTab);
  const openLink = useClusterView((state) => state.openLink);
  const { sites = [] } = cluster.lab;
  const view = viewJoin(join, cluster);
  const own = touching(cluster.faults, siteTarget(sites, join.from, join.to).links);
  const ends = [join.to, join.from].flatMap((site) => sites.find(({ name }) => name === site)?.nodes ?? []);
  const name = `the connections between ${join.from} and ${join.to}`;
  return (
    <Inspector
      label={`Connections between ${join.from} and ${join.to}`}
      onClose={onClose}
      head={
        <>
          <Icon name="link" />
          <h2>
            {join.from} – {join.to}
          </h2>
          {own.length > 0 ? (
            <Chip kind={view.tone === 'cut' ? 'cut' : 'fault'}>{view.label}</Chip>
          ) : (
            <span className={styles.since}>{view.label}</span>
          )}
        </>
      }
    >
      <Tabs<LinkTab> selected={tab} onSelect={(id) => openLink(join.id, id)}>
        <TabBar
          label={`About ${name}`}
          tabs={[
            { id: 'faults', label: 'Faults', count: own.length > 0 ? own.length : undefined },
            { id: 'traffic', label: 'Traffic' },
            { id: 'log', label: 'Log' },
          ]}
        />
        <TabPanel id="faults" className={styles.panel}>
          <JoinFaults key={join.id} join={join} cluster={cluster} own={own} ends={ends} name={name} />
          <ConnectionSection join={join} cluster={cluster} />
        </TabPanel>
        <TabPanel id="traffic" className={styles.panel}>
          <Section>
            <p className={styles.sentence}>{view.sentence}</p>
          </Section>
          <ConnectionSection join={join} cluster={cluster} />
          <Section>
            <p className={styles.note}>
              {join.kind === 'leaf'
                ? `${join.from} has a JetStream of its own. Streams of ${join.to} can copy from it, and the other way round, with a mirror or a source. The servers compress a connection with a round trip above 10 ms.`
                : 'Both regions share one JetStream: a stream lives in one of them. While they are cut from each other, neither may have the majority that creates and changes streams.'}
            </p>
            {join.kind === 'leaf' && (
              <Button onPress={() => openTarget(`edge/${join.from}`)}>Open the JetStream of {join.from}</Button>
            )}
          </Section>
        </TabPanel>
        <TabPanel id="log" className={styles.panel}>
          <WhenLoaded>
            <LogView key={join.id} nodes={ends} isNarrow />
          </WhenLoaded>
        </TabPanel>
      </Tabs>
    </Inspector>
  );
}

interface JoinFaultsProps {
  join: JoinSnapshot;
  cluster: Cluster;
  own: Cluster['faults'];
  ends: string[];
  name: string;
}

/** Shows the faults between two sites: for all connections, for one node's connections, or for a single connection. */
function JoinFaults({ join, cluster, own, ends, name }: JoinFaultsProps) {
  const [chosen, choose] = useState('');
  const scopes = joinScopes(join, cluster.lab.sites ?? []);
  const scope = scopes.find(({ id }) => id === chosen) ?? scopes[0];
  if (scope === undefined) return null;
  return (
    <LinkFaultsPanel
      link={join.id}
      name={name}
      target={scope.target}
      ends={ends}
      choice={
        scopes.length > 1 && (
          <div className={styles.scope}>
            <Select label="Connections" size="sm" options={scopes} value={scope.id} onChange={choose} />
            {scope.note !== '' && <p className={styles.note}>{scope.note}</p>}
          </div>
        )
      }
      faults={cluster.faults}
      own={own}
      groups={cluster.groups}
      isLive={cluster.isLive}
    />
  );
}

/** Shows the connections between two sites as the servers report them, and the traffic through Jetlab's proxies. */
function ConnectionSection({ join, cluster }: { join: JoinSnapshot; cluster: Cluster }) {
  const { up, down } = join.bytesPerSecond;
  const { connections = [] } = join;
  return (
    <Section
      title={
        <>
          <Icon name="plug" size={14} />
          {join.kind === 'leaf' ? 'Leaf connection' : 'Gateway connections'}
        </>
      }
    >
      <Facts
        rows={[
          ...connections.map(({ from, to, rttMs }) => [`${from} → ${to}`, formatRtt(rttMs)] as const),
          cluster.hasFigures && connections.length === 0 && ['State', 'none'],
          cluster.hasFigures && ['Since', clockMs(join.since)],
          cluster.hasFigures && [`${join.from} → ${join.to}`, `${bytes(up)}/s`],
          cluster.hasFigures && [`${join.to} → ${join.from}`, `${bytes(down)}/s`],
        ]}
      />
    </Section>
  );
}
