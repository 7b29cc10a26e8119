import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import type { Flag } from './election-lane.ts';
import { iconOf } from './format-event.ts';
import styles from './lanes.module.css';
import { LANES } from './plot-hits.ts';

interface ElectionLaneProps {
  flags: readonly Flag[];
  selected: number | null;
}

/**
 * The timeline's lane for elections. It draws a flag for each election, labelled with the Raft group and its new
 * leader. It also draws a flag when a group loses or regains quorum.
 */
export function ElectionLane({ flags, selected }: ElectionLaneProps) {
  return (
    <div aria-hidden="true">
      {flags.map((flag) => (
        <span
          key={flag.id}
          className={cx(styles.at, styles.flag, styles[flag.severity], flag.id === selected && 'fw-semi')}
          style={{ left: flag.x, top: LANES.elections.top + 3 }}
        >
          <Icon
            name={iconOf({ kind: flag.kind, lane: 'elections' })}
            size={12}
            className={flag.id === selected ? styles.ring : undefined}
          />
          {flag.labelAt !== 'none' && (
            <span className={cx(flag.labelAt === 'left' ? styles.leftOf : styles.rightOf)}>{flag.label}</span>
          )}
        </span>
      ))}
    </div>
  );
}
