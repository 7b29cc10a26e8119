import type { ConnectionId } from '#basics/nats/connection.ts';
import type { RemoteServer, TargetServers } from '#features/target/model/servers.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { currentTarget } from '#renderer/state/route.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { BarDivider, ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { GroupPicker } from '../GroupPicker.tsx';
import { orderGroups, quorumSentence, shownGroup } from '../raft-view.ts';
import styles from './RemoteClusterScreen.module.css';
import { ServerCard } from './ServerCard.tsx';

/** The Cluster screen for servers outside the lab. It shows what they report about themselves, and has no controls. */
export function RemoteClusterScreen() {
  const reported = useTopic('site.servers', null);
  const chosen = useClusterView((state) => state.group);
  if (!reported) {
    return (
      <div className="fill-column">
        <ScreenBar title="Cluster" />
        <div className={styles.scroll}>
          <Skeleton height={160} />
        </div>
      </div>
    );
  }
  const groups = orderGroups(reported.groups);
  const group = shownGroup(groups, chosen);
  const isPart = reported.problem !== null;
  const silent = isPart ? [] : reported.servers.flatMap(({ name, facts }) => (facts === null ? name : []));
  const quorum = quorumSentence(groups, { silent, isPart });
  return (
    <div className="fill-column">
      <ScreenBar title="Cluster">
        <BarDivider />
        <span className="text-2 fs-12">Show roles for</span>
        <GroupPicker groups={groups} chosen={group} />
        <span className={cx('fs-12', quorum.held ? 'text-2' : 'text-down fw-medium')}>{quorum.text}</span>
      </ScreenBar>
      <div className={styles.scroll}>
        {(reported.problem || reported.system !== null) && <SystemLogin servers={reported} />}
        {[...Map.groupBy(reported.servers, ({ cluster }) => cluster ?? '')].map(([cluster, servers]) => (
          <section key={cluster} aria-label={cluster || 'Servers'}>
            {cluster !== '' && <h2 className="fs-15 fw-semi">{cluster}</h2>}
            <ul className={styles.servers}>
              {servers.map((server) => (
                <ServerCard
                  key={server.name}
                  server={server}
                  wasAsked={reported.problem === null}
                  group={group}
                  routes={routesIn(servers)}
                />
              ))}
            </ul>
          </section>
        ))}
      </div>
    </div>
  );
}

/** Returns the number of routes that each server should have: one to every other server. */
function routesIn(servers: readonly RemoteServer[]): number {
  return servers.length - 1;
}

/**
 * In the login dropdown, the value of the option that uses this connection's own login rather than another
 * connection's.
 */
const OWN = '';

/**
 * Explains why the information about the servers is incomplete. Lets the user pick another saved connection whose login
 * has the permissions to read the rest, such as a login to the system account.
 */
function SystemLogin({ servers: { problem, system } }: { servers: TargetServers }) {
  const host = useHost();
  const id = currentTarget();
  const others = useTopic('connection.list', null)?.filter((item) => item.id !== id && item.problem === null) ?? [];
  const choose = (next: ConnectionId) => {
    if (id === null) return;
    const login = next === OWN ? null : next;
    void callOrToast('connection.setSystem', host.call('connection.setSystem', { id, system: login }));
  };
  const select = (
    <Select
      label="Login for the system account"
      value={system ?? OWN}
      options={[
        { id: OWN, label: 'The login of this connection' },
        ...others.map(({ id: other, label }) => ({ id: other, label })),
      ]}
      onChange={choose}
    />
  );
  if (problem === null) return <div>{select}</div>;
  return (
    <Note kind={system === null ? 'plain' : 'late'} title={problem.message} actions={select}>
      {problem.help}
    </Note>
  );
}
