import type { LessonResultRow, LessonStepView } from '#features/teaching/model/lesson/lesson.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { BlockText } from './BlockText.tsx';
import styles from './Results.module.css';

/** The table of a lesson's measured values, next to the learner's predictions. */
export function Results({ rows }: { rows: readonly LessonResultRow[] }) {
  if (rows.length === 0) return null;
  return (
    <dl className="grid gap-10" aria-label="Measurements and predictions">
      {rows.map((row, index) => (
        <div key={index} className={styles.row}>
          <dt>
            <SafeText text={row.label} />
          </dt>
          <dd className={styles.measured}>
            <span className="text-3 fs-11">Measured</span>
            <span className={styles.figure}>
              <SafeText text={row.measured.text} />
            </span>
          </dd>
          {row.prediction && (
            <>
              <dd className={styles.predicted}>
                <span className="text-3 fs-11">You predicted</span>
                <span className="breaks">
                  <SafeText text={row.prediction.text} />
                </span>
                <Verdict isRight={row.prediction.isRight} />
              </dd>
              {row.prediction.because.length > 0 && (
                <dd className={styles.because}>
                  <BlockText blocks={row.prediction.because} />
                </dd>
              )}
            </>
          )}
        </div>
      ))}
    </dl>
  );
}

function Verdict({ isRight }: { isRight: boolean | null }) {
  if (isRight === null) return null;
  return (
    <span className="inline gap-4 text-2 fs-12">
      <Icon name={isRight ? 'check' : 'split'} size={12} />
      {isRight ? 'as measured' : 'not what was measured'}
    </span>
  );
}

/** Shows the live measurements of a lesson's step. */
export function StepFigures({ figures }: { figures: LessonStepView['figures'] }) {
  if (figures.length === 0) return null;
  return (
    <dl className={styles.figures} aria-label="Figures">
      {figures.map(({ label, value }) => (
        <div key={label}>
          <dt className="text-3 fs-11">
            <SafeText text={label} />
          </dt>
          <dd className={styles.figure}>
            <SafeText text={value.text} />
          </dd>
        </div>
      ))}
    </dl>
  );
}
