import { ActionButton, ActionMenu, menuEntry, runAction, type ActionTools } from '#renderer/actions/index.ts';
import { copyUrls, makeEphemeral, makePersistent, resetLab, startAll, stopAll } from '#renderer/actions/lab/index.ts';
import { SplitMenu } from '#renderer/features/fault/index.ts';
import { saveLabState, showLabStates } from '#renderer/features/lab-state/index.ts';
import { RulesInForce } from '#renderer/features/limits/index.ts';
import { startLoad } from '#renderer/features/load/index.ts';
import { addNode, balanceLeaders, showChange } from '#renderer/features/member/index.ts';
import { ELECTION, RAFT_LOGS } from '#renderer/state/paths.ts';
import { pointMark } from '#renderer/state/points.ts';
import { navigate, usePath } from '#renderer/state/route.ts';
import { BarLinks } from '#renderer/ui/BarLinks.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { BarDivider, ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import styles from './ClusterBar.module.css';
import { showFailover } from './failover/index.ts';
import { GroupPicker } from './GroupPicker.tsx';
import { runElsewhere } from './ProductionDialog.tsx';
import type { Cluster } from './use-cluster.ts';

/** The toolbar of the Cluster screen: title, group picker, load controls, and actions on the whole cluster. */
export function ClusterBar({ cluster }: { cluster: Cluster }) {
  const path = usePath();
  const stream = cluster.group?.stream ?? null;
  return (
    <div className="press-only">
      <ScreenBar
        title="Cluster"
        actions={
          <>
            <SplitMenu nodes={cluster.nodes.map(({ name }) => name)} sites={cluster.lab.sites ?? []} />
            <ActionButton action={startLoad} context={{ stream }} words="label" {...pointMark('cluster.startLoad')} />
            <ClusterMenu cluster={cluster} />
          </>
        }
      >
        <BarDivider />
        <span className={styles.caption}>Show roles for</span>
        <GroupPicker groups={cluster.groups} chosen={cluster.group} />
        <BarLinks
          label="Cluster view"
          onGo={navigate}
          links={[
            { to: '/cluster', label: 'Topology', isCurrent: path !== RAFT_LOGS && !path.startsWith(ELECTION) },
            { to: ELECTION, label: 'Election', isCurrent: path.startsWith(ELECTION) },
            { to: RAFT_LOGS, label: 'Raft logs', isCurrent: path === RAFT_LOGS },
          ]}
        />
        {cluster.lab.persistence === 'ephemeral' && (
          <Chip kind="tolerant" title="Stored data is deleted when the cluster stops.">
            Ephemeral
          </Chip>
        )}
        {cluster.isLive && <RulesInForce />}
      </ScreenBar>
    </div>
  );
}

function ClusterMenu({ cluster }: { cluster: Cluster }) {
  const other = cluster.lab.persistence === 'ephemeral' ? makePersistent : makeEphemeral;
  const entry = (action: typeof startAll, tools: ActionTools) => menuEntry({ ...action, kind: 'plain' }, null, tools);
  return (
    <ActionMenu
      label="Cluster"
      placement="bottom end"
      groups={(tools) => [
        { entries: [entry(startAll, tools), entry(stopAll, tools)] },
        { entries: [entry(showFailover, tools)] },
        { entries: [entry(addNode, tools), entry(balanceLeaders, tools), entry(showChange, tools)] },
        { entries: [entry(saveLabState, tools), entry(showLabStates, tools)] },
        { entries: [entry(copyUrls, tools), entry(runElsewhere, tools), entry(other, tools)] },
        {
          entries: [
            {
              id: resetLab.id,
              label: `${resetLab.title(null)}…`,
              icon: resetLab.icon,
              danger: true,
              isDisabled: !cluster.isLive,
              // Selecting this item deletes nothing yet. It opens a dialog that lists what would be lost and asks for
              // confirmation.
              onSelect: () => void runAction(resetLab, null, tools).catch(() => {}),
            },
          ],
        },
      ]}
    >
      <Button icon="more" aria-label="Cluster" {...pointMark('cluster.menu')}>
        <span className={styles.menuWord}>Cluster</span>
      </Button>
    </ActionMenu>
  );
}
