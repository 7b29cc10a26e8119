import { useState } from 'react';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Meter } from '#renderer/ui/Meter.tsx';
import { lasting } from '#renderer/ui/times.ts';
import { timeLeft, viewCatchUp, withSample, type BehindSample } from './catch-up.ts';
import styles from './CatchUpProgress.module.css';
import type { Box } from './topology/boxes.ts';
import type { Cluster } from './use-cluster.ts';

interface CatchUpProgressProps {
  cluster: Cluster;
  box: Box;
}

/**
 * Shows how far a replica of the selected Raft group is behind its leader, and whether publish acks wait for that
 * replica.
 */
export function CatchUpProgress({ cluster, box }: CatchUpProgressProps) {
  const late = viewCatchUp(cluster.group);
  const key = `${cluster.group?.id} ${late?.node}`;
  const left = useTimeLeft(key, late?.behind ?? null, cluster.lab.at);
  if (!late) return null;
  const distance = late.behind === null ? 'behind' : `${counted(late.behind, 'message')} behind`;
  const sentence = `${late.node} is ${distance}${late.leader ? ` ${late.leader}` : ''}`;
  return (
    <section className={styles.progress} style={{ left: box.x, top: box.y, width: box.width }} aria-label="Catching up">
      <p className={styles.sentence}>
        <Icon name="catching-up" size={14} />
        {sentence}
      </p>
      {late.share !== null && (
        <Meter label={`${late.node} catching up`} share={late.share} text={sentence} tone="late" />
      )}
      <p className={styles.foot}>
        <span>{late.acksWait ? `Acks wait for ${late.node}: no other replica is up` : ''}</span>
        {left !== null && <span className={styles.left}>{lasting(left)} left</span>}
      </p>
    </section>
  );
}

interface Pace {
  key: string;
  behind: number | null;
  samples: BehindSample[];
}

/**
 * Estimates the time until a replica has caught up, from its rate in the last seconds; `null` until a rate is known. A
 * change of `key` resets the measurement.
 */
function useTimeLeft(key: string, behind: number | null, now: number): number | null {
  const [pace, setPace] = useState<Pace>({ key, behind: null, samples: [] });
  if (pace.key !== key || pace.behind !== behind) {
    const before = pace.key === key ? pace.samples : [];
    setPace({ key, behind, samples: behind === null ? [] : withSample(before, { at: now, behind }) });
  }
  return pace.key === key ? timeLeft(pace.samples) : null;
}
