import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { useHost } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { StepNumber } from '#renderer/ui/StepNumber.tsx';
import { KIND_LABELS, stepTitles } from '../format.ts';
import { useLessonView } from '../lesson-view.ts';
import styles from './StepMarks.module.css';

const STATE_LABELS = { 'to-come': 'to come', now: 'now', done: 'done', skipped: 'skipped' };

/**
 * Shows the progress in the lesson as a numbered mark for each step, or expanded, as a list with the steps' titles. A
 * click goes to a step if the learner can enter it.
 */
export function StepMarks({ run }: { run: LessonRun }) {
  const host = useHost();
  const { showsAllSteps, showAllSteps } = useLessonView();
  const titles = stepTitles(run.steps);
  const go = (step: string) => callOrToast('lesson.goTo', host.call('lesson.goTo', { step }));
  return (
    <nav className={styles.steps} aria-label="Steps of the lesson">
      <div className={styles.head}>
        <span>
          Step {run.index + 1} of {run.steps.length}
        </span>
        <Button size="sm" variant="quiet" aria-expanded={showsAllSteps} onPress={() => showAllSteps(!showsAllSteps)}>
          {showsAllSteps ? 'Fewer' : 'All steps'}
        </Button>
      </div>
      <ol className={cx(showsAllSteps ? styles.list : styles.marks)}>
        {run.steps.map((step, index) => {
          const isNow = step.state === 'now';
          const title = titles[index] ?? '';
          const { word } = KIND_LABELS[step.kind];
          const canGo = !isNow && (step.canEnter || step.state === 'done') && run.at === 'step';
          return (
            <li key={step.id}>
              <button
                type="button"
                className={cx(styles.step, isNow && 'fw-semi')}
                aria-current={isNow ? 'step' : undefined}
                aria-label={`Step ${index + 1}, ${word}: ${title}, ${STATE_LABELS[step.state]}`}
                title={showsAllSteps ? undefined : `${index + 1}. ${title}`}
                disabled={!canGo && !isNow}
                onClick={() => canGo && go(step.id)}
              >
                <StepNumber number={index + 1} state={step.state} />
                {showsAllSteps && (
                  <>
                    <span className="ellipsis">
                      <SafeText text={title} />
                    </span>
                    <span className={styles.kind}>{word}</span>
                  </>
                )}
              </button>
            </li>
          );
        })}
      </ol>
    </nav>
  );
}
