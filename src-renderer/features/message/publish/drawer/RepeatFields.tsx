import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import styles from '../PublishDrawer.module.css';

interface RepeatFieldsProps {
  times: string;
  rate: string;
  problem: string | null;
  onChange: (part: { count?: string; rate?: string }) => void;
}

/** The inputs for how many messages to publish, and at what rate. */
export function RepeatFields({ times, rate, problem, onChange }: RepeatFieldsProps) {
  return (
    <>
      <div className={styles.line}>
        <span className="grow">Repeat</span>
        <Input
          className={styles.small}
          mono
          inputMode="numeric"
          aria-label="Number of messages; leave empty to publish until you stop"
          placeholder="no limit"
          value={times}
          onChange={(count) => onChange({ count })}
        />
        at
        <Input
          className={styles.small}
          mono
          inputMode="numeric"
          aria-label="Messages per second; leave empty for the maximum"
          placeholder="max"
          unit="msg/s"
          value={rate}
          onChange={(next) => onChange({ rate: next })}
        />
      </div>
      {problem !== null && (
        <p className={cx(styles.note, 'text-down')}>
          <Icon name="error" size={14} />
          {problem}
        </p>
      )}
    </>
  );
}
