import { cx } from './cx.ts';
import { Icon } from './Icon.tsx';
import styles from './StepNumber.module.css';

interface StepNumberProps {
  /** The step's number, starting at 1. */
  number: number;
  /** The step's state. `problem` means that the step has an error. */
  state: 'to-come' | 'now' | 'done' | 'skipped' | 'problem';
}

/** The number of a step in a circle, or a check mark when the step is done. */
export function StepNumber({ number, state }: StepNumberProps) {
  return (
    <span className={cx(styles.number, styles[state])}>
      {state === 'problem' ? (
        <Icon name="error" size={12} label="has a problem" />
      ) : state === 'done' ? (
        <Icon name="check" size={12} label="done" />
      ) : (
        number
      )}
    </span>
  );
}
