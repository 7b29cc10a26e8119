import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import type { LessonRun, LessonSummary } from '#features/teaching/model/lesson/lesson.ts';
import { runAction } from '#renderer/actions/run-action.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { useToolsNow } from '#renderer/actions/use-action.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { onLesson, startLesson } from '../lesson-actions.ts';
import { LEARN } from '../lesson-path.ts';
import { lessonAfter } from '../list/lesson-groups.ts';
import styles from './StepBody.module.css';
import { WorkList } from './WorkList.tsx';

/** What the panel shows while Jetlab prepares the lab before the first step, and restores it after the last. */
export function LabWork({ run }: { run: LessonRun }) {
  const { title, text } = wordsOf(run);
  return (
    <div className={styles.body} aria-busy={run.at === 'preparing' || run.at === 'cleaning'}>
      <h3 className={styles.title} tabIndex={-1} data-step-title="">
        {title}
      </h3>
      <p>{text}</p>
      {run.work && run.work.actions.length > 0 && <WorkList actions={run.work.actions} />}
      {run.work?.failure && <ErrorNote error={run.work.failure as ErrorData} />}
      {run.at === 'put-back' && run.values.length > 0 && (
        <section aria-label="Measured in this lesson">
          <Facts
            rows={run.values.map(({ label, value }) => [
              <SafeText key="label" text={label} />,
              <SafeText key="value" text={value.text} />,
            ])}
          />
        </section>
      )}
      {(run.at === 'put-back' || run.at === 'failed') && <EndButtons run={run} />}
    </div>
  );
}

function EndButtons({ run }: { run: LessonRun }) {
  const host = useHost();
  const tools = useToolsNow();
  const lessons = useTopic('lesson.list', null) ?? [];
  const [isBusy, setBusy] = useState(false);
  const close = async () => {
    setBusy(true);
    await callOrToast('lesson.leave', host.call('lesson.leave', null));
    setBusy(false);
  };
  const next = lessonAfter(run.id, lessons);
  const end = async () => {
    await close();
    if (run.isDone) navigate(LEARN);
  };
  const goOn = async (lesson: LessonSummary) => {
    await end();
    // `runAction` has already shown a refusal to the user.
    await runAction(startLesson, onLesson(lesson), tools()).catch(() => {});
  };
  if (run.at === 'failed' || next === undefined) {
    return (
      <p className="row wrap gap-8">
        <Button variant="primary" busy={isBusy} onPress={() => void end()}>
          {run.at === 'failed' ? 'Restore the lab again' : 'Close the lesson'}
        </Button>
      </p>
    );
  }
  return (
    <p className="row wrap gap-8">
      <Button variant="primary" busy={isBusy} onPress={() => void goOn(next)}>
        Next: {next.title}
      </Button>
      <Button onPress={() => void end()}>Close the lesson</Button>
    </p>
  );
}

function wordsOf(run: LessonRun): { title: string; text: string } {
  switch (run.at) {
    case 'preparing':
      return {
        title: 'Preparing the lab',
        text: 'Jetlab creates what the lesson needs. Your own streams do not change.',
      };
    case 'cleaning':
      return { title: 'Restoring the lab', text: 'Jetlab deletes what the lesson created and repairs what it broke.' };
    case 'failed':
      return { title: 'Jetlab could not change the lab', text: 'An action of the lesson failed:' };
    case 'put-back':
      return {
        title: 'The lesson is done',
        text: 'Jetlab has cleaned up after the lesson. Your predictions and results are kept.',
      };
    case 'step':
      return { title: run.step.title, text: '' };
  }
}
