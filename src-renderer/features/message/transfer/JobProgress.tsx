import type { ErrorData } from '#basics/errors/errors.ts';
import type { TransferJob } from '#features/message/model/transfer.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count } from '#renderer/ui/figures.ts';
import { Meter } from '#renderer/ui/Meter.tsx';
import { progressShare, formatProgress } from './format.ts';
import styles from './transfer.module.css';

/** Shows the progress of an export or import, and the problems found in lines of the file. */
export function JobProgress({ job }: { job: TransferJob }) {
  const share = progressShare(job);
  const words = formatProgress(job);
  const isOver = job.at !== 'running';
  return (
    <div className="grid gap-8">
      {share !== null && (
        <Meter label="Progress" share={share} text={words} tone={job.at === 'done' ? 'ok' : 'accent'} />
      )}
      <p className="text-2 fs-12 tabular" role={isOver ? 'status' : undefined}>
        {words}
      </p>
      {job.error && <ErrorNote error={job.error as ErrorData} />}
      {job.problemCount > 0 && (
        <details className={styles.problems} open={isOver}>
          <summary>
            {count(job.problemCount)} {job.problemCount === 1 ? 'problem' : 'problems'}
            {job.problemCount > job.problems.length && `, the first ${count(job.problems.length)}`}
          </summary>
          <ul>
            {job.problems.map((problem, i) => (
              <li key={i}>
                <b>line {count(problem.line)}</b> {problem.text}
              </li>
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}
