import type { ExperimentRun } from '#broker/experiment/model/experiment.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import styles from './Figures.module.css';
import { figuresOf, otherOutcomes, textOf } from './format.ts';

/**
 * Shows the five key figures of a run, such as acked and lost messages, and a sentence about publishes that were not
 * acked.
 */
export function Figures({ figures }: { figures: ExperimentRun['figures'] }) {
  const others = otherOutcomes(figures);
  return (
    <div className={styles.block}>
      <dl className="row wrap" aria-label="Figures of the run">
        {figuresOf(figures).map(({ value, label, tone, icon }) => (
          <div key={label} className={styles.figure}>
            <dd className={cx(styles.value, tone === 'down' && 'text-down')}>{value}</dd>
            <dt className={styles.label}>
              {icon && <Icon name={icon} size={14} className={textOf(tone)} />}
              {label}
            </dt>
          </div>
        ))}
      </dl>
      {others && <p className={styles.others}>{others}</p>}
    </div>
  );
}
