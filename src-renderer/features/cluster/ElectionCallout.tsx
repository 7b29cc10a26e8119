import { useState } from 'react';
import { ElectionNews } from '#renderer/features/election/index.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Facts } from '#renderer/ui/Facts.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { clockMs, lasting, length } from '#renderer/ui/times.ts';
import { viewElection, type Callout } from './election-view.ts';
import styles from './ElectionCallout.module.css';
import type { TopologyGeometry } from './topology/boxes.ts';
import type { Cluster } from './use-cluster.ts';

interface ElectionCalloutProps {
  cluster: Cluster;
  box: TopologyGeometry['callout'];
}

/** Shows the last election of the chosen group, or that the group has no leader at the moment. */
export function ElectionCallout({ cluster, box }: ElectionCalloutProps) {
  const events = useTimeline((state) => state.log.events);
  const [hidden, hide] = useState<number | null>(null);
  const viewed = viewElection(cluster.group, events, cluster.now);
  // For a past moment without a recording, hide the "no leader" message unless an event says when the leader was lost.
  // Without such an event, the group may well have had a leader.
  const isGuess = !cluster.hasFigures && viewed?.at === 'electing' && viewed.since === null;
  const callout = isGuess ? null : viewed;
  if (!callout || (callout.at === 'elected' && callout.eventId === hidden)) return null;
  const isStrip = box.form === 'strip';
  return (
    <section
      key={callout.at === 'elected' ? callout.eventId : callout.at}
      className={cx(styles.callout, isStrip && styles.strip)}
      style={{ left: box.x, width: box.width, top: box.y + box.height / 2 }}
      aria-label="Last election"
    >
      <h2 className={cx(styles.title, callout.at !== 'elected' && styles.down)}>
        <Icon name={callout.at === 'elected' ? 'leader' : callout.at === 'electing' ? 'waiting-arc' : 'down'} />
        {titleOf(callout)}
        {callout.at === 'elected' && (
          <span className={cx(styles.close, 'press-only')}>
            <IconButton icon="close" label="Hide the last election" size="sm" onPress={() => hide(callout.eventId)} />
          </span>
        )}
      </h2>
      {isStrip ? (
        <p className="ellipsis text-2 fs-11">{stripOf(callout, cluster.now)}</p>
      ) : (
        <div className={styles.facts}>
          <Facts
            rows={rowsOf(callout, cluster.now).map(([name, value, tone]) => [
              name,
              tone ? (
                <span key={name} className="text-down fw-medium">
                  {value}
                </span>
              ) : (
                value
              ),
            ])}
          />
          {cluster.group && callout.at !== 'no-quorum' && (
            <ElectionNews group={cluster.group.id} isElecting={callout.at === 'electing'} />
          )}
        </div>
      )}
    </section>
  );
}

function titleOf(callout: Callout): string {
  switch (callout.at) {
    case 'elected':
      return `${callout.leader} leads ${callout.group}`;
    case 'electing':
      return `${callout.group} has no leader`;
    case 'no-quorum':
      return `${callout.group} has no quorum`;
  }
}

/** Returns the rows of the callout. They contain only measured values and facts from events. */
function rowsOf(callout: Callout, now: number): [name: string, value: string, tone?: 'down'][] {
  switch (callout.at) {
    case 'elected': {
      const rows: [string, string, 'down'?][] = [['Elected', clockMs(callout.electedAt)]];
      if (callout.term !== null)
        rows.push([
          'Term',
          callout.previousTerm === null ? String(callout.term) : `${callout.previousTerm} → ${callout.term}`,
        ]);
      if (callout.withoutLeaderMs !== null) rows.push(['Without leader', length(callout.withoutLeaderMs), 'down']);
      if (callout.publishersWaitedMs !== null)
        rows.push(['Publishers waited', length(callout.publishersWaitedMs), 'down']);
      return rows;
    }
    case 'electing':
      return [
        ...(callout.since === null
          ? []
          : [['Without leader', lasting(now - callout.since), 'down'] as [string, string, 'down']]),
        ['An election takes', '4-9 s'],
      ];
    case 'no-quorum':
      return [
        ['Servers up', `${callout.online}, needed ${callout.needed}`, 'down'],
        ...(callout.since === null ? [] : [['Lost', clockMs(callout.since)] as [string, string]]),
      ];
  }
}

/**
 * Returns the election message as one line, for a topology view with little height. It omits how long publishers
 * waited, because the load panel shows that.
 */
function stripOf(callout: Callout, now: number): string {
  switch (callout.at) {
    case 'elected': {
      const { term, withoutLeaderMs } = callout;
      const parts = [
        term === null ? '' : `Term ${term}`,
        withoutLeaderMs === null ? '' : `${length(withoutLeaderMs)} without leader`,
      ];
      return parts.filter(Boolean).join(' · ');
    }
    case 'electing':
      return callout.since === null
        ? 'An election takes 4-9 s.'
        : `No leader for ${lasting(now - callout.since)}; 4-9 s are usual`;
    case 'no-quorum':
      return `${callout.online} of ${callout.needed} needed servers up`;
  }
}
