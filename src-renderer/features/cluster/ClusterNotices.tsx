import { useCall } from '#renderer/host/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { clock } from '#renderer/ui/times.ts';
import { withCode } from '#renderer/ui/with-code.tsx';
import styles from './ClusterNotices.module.css';
import type { Cluster } from './use-cluster.ts';
import { useIsProjected } from './use-is-projected.ts';

/**
 * The row of notices above the topology view. They say that a past moment is shown, that ports have moved, or that the
 * lab started with warnings.
 */
export function ClusterNotices({ cluster }: { cluster: Cluster }) {
  const { notices } = cluster.lab;
  const dismiss = useCall('lab.dismissNotice');
  // No notices in projector mode: the audience cannot act on them, and the caption there already says when a past
  // moment is shown.
  if (useIsProjected()) return null;
  if (!cluster.isLive) return <PastNotice cluster={cluster} />;
  if (notices.length === 0) return null;
  return (
    <div className={styles.notices}>
      {notices.map((notice) => (
        <p key={notice.id} className={styles.notice}>
          <Icon name="info" size={14} />
          <span className="grow">
            {withCode(notice.text)} <span className={styles.when}>{clock(notice.at)}</span>
          </span>
          <IconButton
            icon="close"
            label="Hide this notice"
            size="sm"
            onPress={() => void dismiss.call({ id: notice.id })}
          />
        </p>
      ))}
    </div>
  );
}

function PastNotice({ cluster }: { cluster: Cluster }) {
  return (
    <div className={styles.notices}>
      <p className={cx(styles.notice, styles.past)} role="status">
        <Icon name="clock" size={14} />
        <span className="grow">
          <b>The cluster at {clock(cluster.now)}, not live.</b>{' '}
          {cluster.hasFigures
            ? 'This is a recording.'
            : 'This moment was not recorded: states and leaders come from timeline events.'}{' '}
          Actions are off. Press Esc to return to live.
        </span>
      </p>
    </div>
  );
}
