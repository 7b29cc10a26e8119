import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { RemoteServer } from '#features/target/model/servers.ts';
import { Facts } from '#renderer/ui/Facts.tsx';
import { bytes, count, percent } from '#renderer/ui/figures.ts';
import { Plate, type PlateRole } from '#renderer/ui/Plate.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import { formatMember } from '../raft-view.ts';
import styles from './RemoteClusterScreen.module.css';

interface ServerCardProps {
  server: RemoteServer;
  /** Whether the login is permitted to query the servers' monitoring data. */
  wasAsked: boolean;
  /** The group whose roles are shown. */
  group: RaftGroup | null;
  /** How many routes the server should have. */
  routes: number;
}

const ROLES: Partial<Record<string, PlateRole>> = { leader: 'leader', 'catching-up': 'catching-up', offline: 'down' };

/** One server: its role in the chosen Raft group, its figures and its connections to other servers. */
export function ServerCard({ server: { name, version, facts }, wasAsked, group, routes }: ServerCardProps) {
  const member = group?.members.find(({ node }) => node === name);
  return (
    <li className={styles.card} aria-label={name}>
      <header className={styles.head}>
        <Plate name={name} size="lg" role={ROLES[member?.role ?? ''] ?? 'follower'} className={styles.name} />
        <span className="text-2 fs-12">{group && `${group.label}: ${formatMember(member)}`}</span>
      </header>
      {facts === null ? (
        <p className="text-3 fs-12">{nothingKnown(version, wasAsked)}</p>
      ) : (
        <Facts
          rows={[
            ['nats-server', version],
            ['Since', dateAndClock(facts.startedAt)],
            ['CPU, memory', `${percent(facts.cpuPercent)}, ${bytes(facts.memoryBytes)}`],
            ['Clients', count(facts.connections)],
            facts.slowConsumers > 0 && ['Slow consumers', count(facts.slowConsumers)],
            routes > 0 && [
              'Routes',
              <span
                key="routes"
                className={facts.routes.length < routes ? 'text-down' : undefined}
                title={facts.routes.map(({ to, rttMs }) => `${to} ${formatRtt(rttMs)}`).join('\n')}
              >
                {facts.routes.length} of {routes}
              </span>,
            ],
            ...facts.gateways.map(
              ({ cluster, to }) => ['Gateway', <SafeText key={cluster} text={`${cluster} (${to})`} />] as const,
            ),
            ...facts.leafs.map(
              ({ to, account, rttMs }, index) =>
                [
                  'Leaf node',
                  <SafeText key={index} text={`${to}, account ${account}, ${formatRtt(rttMs)}`} />,
                ] as const,
            ),
          ]}
        />
      )}
    </li>
  );
}

function formatRtt(rttMs: number | null): string {
  return rttMs === null ? '–' : `${rttMs < 10 ? rttMs.toFixed(1) : Math.round(rttMs)} ms`;
}

function nothingKnown(version: string | null, wasAsked: boolean): string {
  if (wasAsked) return 'Does not answer now.';
  return version === null ? 'No figures are known.' : `nats-server ${version}`;
}
