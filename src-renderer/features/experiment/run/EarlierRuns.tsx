import type { ExperimentRun, RunSummary } from '#broker/experiment/model/experiment.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { length } from '#renderer/ui/times.ts';
import { pathOfComparison, pathOfRun } from '../lab-path.ts';
import styles from './EarlierRuns.module.css';
import { formatLost, runDetail, textOf, describeVerdict } from './format.ts';

interface EarlierRunsProps {
  /** The name of the experiment. */
  name: string;
  /** The run on screen. The list leaves it out and offers to compare the others with it. */
  shown?: Pick<ExperimentRun, 'runId'>;
  /** The runs to choose from, newest first. */
  runs: readonly RunSummary[];
  max?: number;
}

/** Earlier runs of the same experiment, each with a button that compares it with this run. */
export function EarlierRuns({ name, shown, runs, max = 4 }: EarlierRunsProps) {
  const earlier = runs.filter((run) => run.runId !== shown?.runId && run.name === name).slice(0, max);
  if (earlier.length === 0) return null;
  return (
    <section className={styles.earlier} aria-label="Same experiment, earlier runs">
      <table>
        <caption className={styles.caption}>Same experiment, earlier runs</caption>
        <thead>
          <tr>
            <th scope="col">Run</th>
            <th scope="col">Setup</th>
            <th scope="col">Verdict</th>
            <th scope="col" className={styles.number}>
              Lost
            </th>
            <th scope="col" className={styles.number}>
              Unavailable
            </th>
            <th scope="col">
              <span className="visually-hidden">Actions</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {earlier.map((item) => (
            <tr key={item.runId}>
              <td className="mono">
                <a
                  href={pathOfRun(item.runId)}
                  onClick={(event) => {
                    event.preventDefault();
                    navigate(pathOfRun(item.runId));
                  }}
                >
                  run {item.number}
                </a>
              </td>
              <td className={styles.detail}>{runDetail(item)}</td>
              <td>
                <VerdictText run={item} />
              </td>
              <td className={cx(styles.number, (item.figures.lost ?? 0) > 0 && 'text-down')}>
                {formatLost(item.figures)}
              </td>
              <td className={cx(styles.number, 'mono')}>{length(item.figures.unavailableMs)}</td>
              <td className={styles.actions}>
                {shown && (
                  <Button
                    size="sm"
                    variant="quiet"
                    aria-label={`Compare run ${item.number} with this one`}
                    onPress={() => navigate(pathOfComparison(shown.runId, item.runId))}
                  >
                    Compare
                  </Button>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** The verdict of a run as icon and word. */
export function VerdictText({ run }: { run: Pick<RunSummary, 'verdict' | 'expected'> }) {
  if (!run.verdict) return <span className="text-3">no verdict</span>;
  const { icon, tone, text } = describeVerdict(run.verdict.word, run.expected);
  return (
    <span className={cx(styles.verdict, textOf(tone))}>
      <Icon name={icon} size={12} />
      {text}
    </span>
  );
}
