import { formatChange } from '#broker/cluster/member/model/format.ts';
import type { MemberOperation } from '#broker/cluster/member/model/member-change.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { stopLoad } from '#renderer/features/load/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useShownMoment } from '#renderer/state/now.ts';
import { pointMark } from '#renderer/state/points.ts';
import { cx } from '#renderer/ui/cx.ts';
import { showFailover } from './failover/index.ts';
import { describeGroup, projectorFigure } from './projector-view.ts';
import styles from './Room.module.css';
import type { Box } from './topology/boxes.ts';
import type { Cluster } from './use-cluster.ts';

interface ProjectorGroupProps {
  cluster: Cluster;
  operation: MemberOperation | null;
  box: Box;
}

/**
 * Shows the name of the selected Raft group in projector mode, where it replaces the Raft table. A change of cluster
 * membership that is in progress is shown below the name.
 */
export function ProjectorGroup({ cluster: { group }, operation, box }: ProjectorGroupProps) {
  const shown = group === null || group.kind === 'meta' ? null : { label: group.label, ...describeGroup(group) };
  const change = operation?.state === 'running' ? formatChange(operation.plan.change) : null;
  if (shown === null && change === null) return null;
  return (
    <section className={styles.corner} style={{ left: box.x, top: box.y, width: box.width }} aria-label="Group">
      {shown && <h2>{shown.label}</h2>}
      {shown && <p className={cx(shown.isDown && 'text-down fw-semi')}>{shown.text}</p>}
      {change && <b className="text-accent fw-semi">{change}</b>}
    </section>
  );
}

/** Shows one large number about the load, in place of the load panel in projector mode. */
export function ProjectorFigure({ cluster, box }: { cluster: Cluster; box: Box }) {
  const load = useTopic(cluster.hasFigures ? 'load.status' : null, null);
  const figure = projectorFigure(load, useShownMoment(load?.at === 'running' ? 250 : 1_000));
  const isOn = load?.at === 'running' || load?.at === 'paused';
  return (
    <section
      className={cx(styles.corner, styles.right)}
      style={{ left: box.x, top: box.y, width: box.width }}
      aria-label="Publish load"
      {...pointMark('cluster.load')}
    >
      {figure && (
        <p className={cx(figure.isDown && 'text-down')}>
          <b>{figure.value}</b> {figure.label}
        </p>
      )}
      {cluster.isLive && (
        <span className="press-only">
          <ActionButton action={isOn ? stopLoad : showFailover} context={null} />
        </span>
      )}
    </section>
  );
}
