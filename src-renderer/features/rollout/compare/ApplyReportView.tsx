import type { ApplyReport } from '#features/rollout/model/reports.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon, type IconName } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { length } from '#renderer/ui/times.ts';
import styles from './CompareView.module.css';

const titles: Record<Exclude<ApplyReport['outcome'], 'applied'>, string> = {
  'nothing-to-do': 'There were no changes to apply',
  refused: 'Refused. Nothing changed',
  'rolled-back': 'A step failed. Jetlab undid the earlier steps',
  half: 'A step failed. Jetlab could not undo all earlier steps',
};

const states: Record<ApplyReport['steps'][number]['state'], [icon: IconName, word: string]> = {
  done: ['check', 'done'],
  failed: ['error', 'failed'],
  'not-done': ['minus', 'not done'],
  undone: ['restart', 'undone'],
  'undo-failed': ['error', 'could not be undone'],
};

interface ApplyReportViewProps {
  report: ApplyReport;
  /** The report's title if all steps succeeded. */
  done?: string;
  /** Closes the report. Set only if the report is not inside a dialog. */
  onClose?: () => void;
}

/** Shows the result of each step after a design was applied to the servers. */
export function ApplyReportView({ report, done = 'Plan applied', onClose }: ApplyReportViewProps) {
  return (
    <section className={cx(styles.block, styles.report)} aria-label="Report">
      <header className={styles.head}>
        <Icon name={report.outcome === 'applied' ? 'check' : report.outcome === 'nothing-to-do' ? 'info' : 'error'} />
        <h2>{report.outcome === 'applied' ? done : titles[report.outcome]}</h2>
        {onClose && (
          <span className={styles.end}>
            <IconButton icon="close" size="sm" label="Close report" onPress={onClose} />
          </span>
        )}
      </header>
      <ol className={styles.steps}>
        {report.steps.map((step) => {
          const [icon, word] = states[step.state];
          return (
            <li key={step.id} className={styles.step}>
              <Icon name={icon} size={14} className={icon === 'error' ? styles.refused : undefined} />
              <span className={styles.title}>{step.title}</span>
              <span className={styles.quiet}>
                {word}
                {step.tookMs === null ? '' : ` in ${length(step.tookMs)}`}
              </span>
              {step.error && <span className={styles.refused}>{step.error.message}</span>}
            </li>
          );
        })}
      </ol>
    </section>
  );
}
