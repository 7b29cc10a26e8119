import type { BootStep } from '#broker/cluster/lab/model/lab.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon, type IconName } from '#renderer/ui/Icon.tsx';
import { viewStep } from './boot-view.ts';
import styles from './BootSteps.module.css';

const icons: Record<BootStep['state'], IconName> = {
  waiting: 'pending',
  running: 'waiting-arc',
  done: 'check',
  failed: 'error',
};

const words: Record<BootStep['state'], string> = { waiting: 'waits', running: 'runs', done: 'done', failed: 'failed' };

/** Lists the steps of the lab's start, each with its duration and what Jetlab observed or is waiting for. */
export function BootSteps({ steps, now }: { steps: readonly BootStep[]; now: number }) {
  return (
    <ol>
      {steps.map((step) => {
        const view = viewStep(step, now);
        return (
          <li key={step.id} className={cx(styles.step, styles[step.state])}>
            <span className={styles.icon}>
              <Icon name={icons[step.state]} size={14} label={words[step.state]} />
            </span>
            <span className={styles.title}>{view.title}</span>
            <span className={styles.figure}>{view.figure}</span>
            <span className={styles.text}>{view.text}</span>
          </li>
        );
      })}
    </ol>
  );
}
