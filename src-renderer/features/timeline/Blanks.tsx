import { cx } from '#renderer/ui/cx.ts';
import styles from './lanes.module.css';
import { LANES } from './plot-hits.ts';
import type { Placed } from './plot.ts';

/** Draws each time in which Jetlab stood still as a blank across all lanes, with its cause. */
export function Blanks({ blanks }: { blanks: readonly Placed[] }) {
  const { top } = LANES.actions;
  return blanks.map(({ event, left, right }) => (
    <span
      key={event.id}
      aria-hidden="true"
      className={cx(styles.at, styles.blank)}
      style={{ left, width: right - left, top, paddingTop: LANES.advisories.top - top }}
    >
      {event.title}
    </span>
  ));
}
