import type { LinkSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { LinkFaultsPanel, markLink } from '#renderer/features/fault/index.ts';
import { LogView } from '#renderer/features/monitor/index.ts';
import { useClusterView, type LinkTab } from '#renderer/state/cluster-view.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { bytes } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { WhenLoaded } from '#renderer/ui/lazy-part.tsx';
import { TabBar, TabPanel, Tabs } from '#renderer/ui/Tabs.tsx';
import { clockMs } from '#renderer/ui/times.ts';
import { formatRtt, viewLink } from '../link-view.ts';
import type { Cluster } from '../use-cluster.ts';
import styles from './inspector.module.css';

interface LinkInspectorProps {
  link: LinkSnapshot;
  cluster: Cluster;
  onClose: () => void;
}

/**
 * The inspector for one link. It shows the link's faults, its route as the servers report it, and the logs of both
 * nodes.
 */
export function LinkInspector({ link, cluster, onClose }: LinkInspectorProps) {
  const tab = useClusterView((state) => state.linkTab);
  const openLink = useClusterView((state) => state.openLink);
  const target = { at: 'pair', id: link.id, from: link.from, to: link.to } as const;
  const mark = markLink(cluster.faults, target, cluster.now);
  const view = viewLink(link, cluster.nodes, cluster.now, mark);
  const ends = [link.from, link.to];
  return (
    <Inspector
      label={`Link ${link.from} to ${link.to}`}
      onClose={onClose}
      head={
        <>
          <Icon name="link" />
          <h2>
            Link {link.from} – {link.to}
          </h2>
          {mark ? (
            <Chip kind={view.tone === 'cut' ? 'cut' : 'fault'}>{view.label}</Chip>
          ) : (
            <span className={styles.since}>{view.label}</span>
          )}
        </>
      }
    >
      <Tabs<LinkTab> selected={tab} onSelect={(id) => openLink(link.id, id)}>
        <TabBar
          label={`About the link ${link.from} to ${link.to}`}
          tabs={[
            { id: 'faults', label: 'Faults', count: mark?.faults.all.length },
            { id: 'traffic', label: 'Traffic' },
            { id: 'log', label: 'Log' },
          ]}
        />
        <TabPanel id="faults" className={styles.panel}>
          <LinkFaultsPanel
            link={link.id}
            name={`the link ${link.from} to ${link.to}`}
            target={target}
            ends={ends}
            faults={cluster.faults}
            own={mark?.faults.all ?? []}
            groups={cluster.groups}
            isLive={cluster.isLive}
          />
          <RouteSection link={link} cluster={cluster} />
        </TabPanel>
        <TabPanel id="traffic" className={styles.panel}>
          <Section>
            <p className={styles.sentence}>{view.sentence}</p>
          </Section>
          <RouteSection link={link} cluster={cluster} />
          <Section>
            <p className={styles.note}>
              {link.from} connects to {link.to}. All data between them goes through Jetlab’s proxy. The servers measure
              the round trip.
            </p>
          </Section>
        </TabPanel>
        <TabPanel id="log" className={styles.panel}>
          <WhenLoaded>
            <LogView key={link.id} nodes={ends} isNarrow />
          </WhenLoaded>
        </TabPanel>
      </Tabs>
    </Inspector>
  );
}

const routeLabels: Record<LinkSnapshot['route'], string> = {
  connected: 'connected, both nodes report it',
  half: 'only one node reports it',
  none: 'none',
  unknown: 'not known',
};

const modeLabels: Record<LinkSnapshot['mode'], string> = {
  pass: 'lets all data pass',
  reset: 'refuses connections',
  hold: 'holds data back',
  shape: 'delays or limits data',
};

/** The route as both servers report it, and the traffic through Jetlab's proxy. */
function RouteSection({ link, cluster }: { link: LinkSnapshot; cluster: Cluster }) {
  const { up, down } = link.bytesPerSecond;
  return (
    <Section
      title={
        <>
          <Icon name="plug" size={14} />
          Route
        </>
      }
    >
      <Facts
        rows={[
          ['State', routeLabels[link.route]],
          ['Round trip', formatRtt(link.rttMs)],
          cluster.hasFigures && ['Since', clockMs(link.since)],
          cluster.hasFigures && ['Proxy', modeLabels[link.mode]],
          ['Through proxy', `127.0.0.1:${link.proxyPort} → ${link.targetPort}`],
          cluster.hasFigures && ['Sent', `${bytes(up)}/s → · ← ${bytes(down)}/s`],
        ]}
      />
    </Section>
  );
}
