import type { LessonRun, LessonStepView } from '#features/teaching/model/lesson/lesson.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { shownKeys } from '#renderer/actions/keys.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Keys } from '#renderer/ui/Kbd.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { backStep, doForMe, nextStep, repeatStep } from '../lesson-actions.ts';
import { BlockText } from './BlockText.tsx';
import styles from './StepFoot.module.css';

/** The fixed end of the panel: what the step waits for, "Do it for me", and the buttons to the other steps. */
export function StepFoot({ run }: { run: LessonRun }) {
  const { step } = run;
  const isOffered = step.doneBy === null && (step.forMe?.state === 'offered' || step.forMe?.state === 'failed');
  return (
    <footer className={styles.foot}>
      <Waiting step={step} />
      {isOffered && (
        <div className="line">
          <ActionButton action={doForMe} context={null} words="label" />
          {doForMe.keys && <Keys keys={shownKeys(doForMe.keys)} />}
        </div>
      )}
      <div className="line gap-6">
        <ActionButton action={backStep} context={null} words="label" withIcon={false} />
        <ActionButton action={repeatStep} context={null} variant="quiet" words="label" />
        <span className="grow" />
        <ActionButton
          action={nextStep}
          context={null}
          variant={step.next.can ? 'primary' : 'outline'}
          words="label"
          withIcon={false}
        />
      </div>
    </footer>
  );
}

/** One line on why the learner cannot go on yet, or on who has done the step. */
function Waiting({ step }: { step: LessonStepView }) {
  const { awaited, waits, doneBy, next } = step;
  if (next.can && step.kind !== 'do') return null;
  if (awaited.parts.length === 0) return <p className="text-2 fs-12">{next.reason}</p>;
  const unmet = awaited.parts.filter(({ isMet }) => !isMet).map(({ text, seen }) => `Expected: ${text}. Now: ${seen}.`);
  return (
    <section
      aria-label="State of the step"
      className={cx(styles.waiting, next.can && styles.done)}
      title={unmet.join('\n')}
    >
      <Icon name={next.can ? 'check' : 'pending'} size={14} />
      {next.can ? (
        `Done ${doneBy === 'you' ? 'by' : 'for'} you.`
      ) : waits.length > 0 && doneBy === null ? (
        <BlockText blocks={waits} />
      ) : (
        <SafeText text={(doneBy === null ? unmet[0] : next.reason) ?? ''} />
      )}
    </section>
  );
}
