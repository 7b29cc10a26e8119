import { useMemo } from 'react';
import { clusterAt } from '#renderer/features/timeline/index.ts';
import { useConnection, useLiveTopic, useTopic } from '#renderer/host/index.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { pointMark } from '#renderer/state/points.ts';
import { useShown } from '#renderer/state/shown.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { clock } from '#renderer/ui/times.ts';
import { liveHealth, NO_CONNECTION, pastHealth, type Health } from './health.ts';
import styles from './HealthPill.module.css';

/** Shows how many nodes are up, the meta leader and its term: live, or at the past time selected on the timeline. */
export function HealthPill() {
  const { health, pastTime } = useHealth();
  return (
    <div
      className={cx(styles.pill, pastTime !== null && styles.past)}
      role="group"
      aria-label="Cluster health"
      {...pointMark('top.health')}
    >
      <span className={styles[health.tone]}>
        <Icon name={health.icon} size={14} />
        {health.text}
      </span>
      {health.meta && (
        <>
          <span>
            {health.meta.leader ? (
              <>
                <Icon name="leader" size={12} />
                <span className="text-3 fw-regular">Meta leader</span> {health.meta.leader}
              </>
            ) : (
              <span className="text-3 fw-regular">No meta leader{health.meta.isExpected ? ' yet' : ''}</span>
            )}
          </span>
          {health.meta.term !== null && (
            <span className={styles.term}>
              <span className="text-3 fw-regular">Term</span> {health.meta.term}
            </span>
          )}
        </>
      )}
      {pastTime !== null && <span className={styles.when}>at {clock(pastTime)}</span>}
    </div>
  );
}

function useHealth(): { health: Health; pastTime: number | null } {
  const connection = useConnection();
  const shown = useTopic('lab.snapshot', null);
  const lab = useLiveTopic('lab.snapshot', null);
  const moment = useMoment((state) => state.moment);
  const events = useTimeline((state) => state.log.events);
  const isLive = useShown() === 'live';
  const pastTime = moment.at === 'past' && !isLive ? moment.time : null;
  const names = lab?.nodes.map((node) => node.name).join(' ') ?? '';
  const past = useMemo(
    () => (pastTime === null || names === '' ? null : pastHealth(clusterAt(events, pastTime, names.split(' ')))),
    [events, pastTime, names],
  );
  if (connection.at === 'connecting') return { health: liveHealth(undefined), pastTime: null };
  if (connection.at !== 'open') return { health: NO_CONNECTION, pastTime: null };
  if (pastTime !== null && shown) return { health: liveHealth(shown), pastTime };
  return past ? { health: past, pastTime } : { health: liveHealth(lab), pastTime: null };
}
