import { useEffect, useRef } from 'react';
import type { StepStatus } from '#broker/experiment/model/experiment.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { seconds } from '../chart/chart-text.ts';
import { stepStyle } from './format.ts';
import styles from './StepList.module.css';

/** Lists the steps of an experiment run with their evidence, and scrolls the running step into view. */
export function StepList({ steps }: { steps: readonly StepStatus[] }) {
  const running = useRef<HTMLLIElement>(null);
  const current = steps.findIndex(({ state }) => state === 'running');
  useEffect(() => {
    // The braces are necessary: in newer browsers the call returns a promise, which React would treat as a clean-up
    // function.
    running.current?.scrollIntoView({ block: 'nearest' });
  }, [current]);
  return (
    <ol className={styles.steps} aria-label="Steps">
      {steps.map((step, index) => {
        const { icon, variant, word } = stepStyle(step);
        return (
          <li
            key={index}
            ref={index === current ? running : null}
            className={cx(styles.step, styles[variant])}
            {...(variant === 'running' ? { 'aria-current': 'step' as const } : {})}
          >
            <span className={styles.mark}>
              <Icon name={icon} size={12} />
            </span>
            <span className={styles.title}>
              {step.title}
              <span className="visually-hidden">, {word}</span>
            </span>
            <span className={styles.when}>{step.startedAt === null ? '' : seconds(step.startedAt)}</span>
            {step.evidence && <span className={styles.evidence}>{step.evidence}</span>}
          </li>
        );
      })}
    </ol>
  );
}
