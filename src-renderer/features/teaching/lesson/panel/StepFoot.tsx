import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { backStep, nextStep, repeatStep } from '../lesson-actions.ts';
import styles from './StepFoot.module.css';

/** Shows the buttons that go to the next and the previous step, and says why the learner cannot go on yet. */
export function StepFoot({ run }: { run: LessonRun }) {
  const { step } = run;
  const asks = step.prediction !== null && step.prediction.isOpen && step.prediction.answer === null;
  return (
    <footer className={styles.foot}>
      {!step.next.can && step.next.reason !== null && <p className="text-2 fs-12">{step.next.reason}</p>}
      <div className="line gap-6">
        <ActionButton action={backStep} context={null} words="label" withIcon={false} />
        <ActionButton action={repeatStep} context={null} variant="quiet" words="label" />
        <span className="grow" />
        <ActionButton
          action={nextStep}
          context={null}
          variant={asks ? 'outline' : 'primary'}
          words="label"
          withIcon={false}
        />
      </div>
    </footer>
  );
}
