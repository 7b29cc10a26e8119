import type { RecordingMark } from '#features/recording/model/recording.ts';
import { cx } from '#renderer/ui/cx.ts';
import { clock } from '#renderer/ui/times.ts';
import { BUTTONS, TIME } from './Axis.tsx';
import styles from './Marks.module.css';
import { timeEnd, useTimeView } from './time-view.ts';
import { xOf, type TimeWindow } from './time-window.ts';

interface MarksProps {
  marks: readonly RecordingMark[];
  window: TimeWindow;
  width: number;
  /** The centre of the playhead's time label, in px. The names of marks must not cover that label. */
  clear: number;
}

/** The maximum width of a mark's name, including its distance from the mark. */
const NAME = 122;

/** Draws the moments that the user has named on the time axis. A click goes to that moment. */
export function Marks({ marks, window, width, clear }: MarksProps) {
  const isFree = (from: number, to: number) =>
    from > 0 && to < width - BUTTONS && (to < clear - TIME / 2 || from > clear + TIME / 2);
  const positions = marks.map((mark) => xOf(window, mark.at, width));
  const isEmpty = (from: number, to: number) => !positions.some((x) => x > from && x < to);
  return marks.map((mark, i) => {
    const x = positions[i] ?? -1;
    if (width === 0 || x < 0 || x > width) return null;
    const fitsAfter = isFree(x, x + NAME) && isEmpty(x, x + NAME);
    // Require room for two names on the left, because the previous mark may have its own name in that same space.
    const fitsBefore = isFree(x - NAME, x) && isEmpty(x - 2 * NAME, x);
    const words = `Go to the mark ${mark.name}, ${clock(mark.at)}`;
    return (
      <button
        key={mark.id}
        type="button"
        className={cx(styles.mark, !fitsAfter && (fitsBefore ? styles.before : styles.alone))}
        style={{ left: Math.round(x) }}
        aria-label={words}
        title={words}
        onPointerDown={(event) => event.stopPropagation()}
        onClick={() => useTimeView.getState().scrubTo(mark.at, timeEnd())}
      >
        <span>{mark.name}</span>
      </button>
    );
  });
}
