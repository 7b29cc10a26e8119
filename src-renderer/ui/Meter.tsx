import { cx } from './cx.ts';
import styles from './Meter.module.css';

interface MeterProps {
  /** The name of the measured value. */
  label: string;
  /** The filled part of the bar, from 0 to 1. */
  share: number;
  /** The value as text, for screen readers: "Step 2". It is not displayed. */
  text: string;
  tone?: 'accent' | 'late' | 'ok' | 'down';
}

/** A progress bar. */
export function Meter({ label, share, text, tone = 'accent' }: MeterProps) {
  const percent = Math.round(Math.min(1, Math.max(0, share)) * 100);
  return (
    <div
      className={cx(styles.meter, styles[tone])}
      role="meter"
      aria-label={label}
      aria-valuemin={0}
      aria-valuemax={100}
      aria-valuenow={percent}
      aria-valuetext={text}
    >
      <i style={{ transform: `scaleX(${percent / 100})` }} />
    </div>
  );
}
