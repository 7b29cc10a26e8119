import { ActionButton } from '#renderer/actions/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { usePresenter } from '#renderer/state/presenter.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { LecturePanel } from '../lecture/index.ts';
import { BlockText } from '../lesson/index.ts';
import { useRootMark } from '../use-root-mark.ts';
import { openAudienceView, toggleBlank } from './presenter-actions.ts';
import styles from './Presenter.module.css';
import { StateNotes } from './StateNotes.tsx';
import { useSteps } from './use-clicker.ts';

/** The presenter's panel beside the topology view: notes, steps, and what the audience sees. */
export function PresenterPanel({ audience }: { audience: number }) {
  const { blank, spotlight, setSpotlight, present, setBlank } = usePresenter();
  const lecture = useTopic('lecture.run', null) ?? null;
  useRootMark('data-presenting', true);
  const end = () => {
    setBlank(false);
    present(false);
  };
  return (
    <aside className={styles.panel} aria-label="Presenter">
      <header className={styles.panelHead}>
        <h2>Presenter</h2>
        <IconButton icon="close" label="Close the presenter panel" onPress={end} />
      </header>
      <p className="text-2 fs-12">
        {audience === 0
          ? 'No audience window is open.'
          : `${counted(audience, 'audience window')} follow${audience === 1 ? 's' : ''} this one.`}
        {blank && <b> The audience sees a blank stage.</b>}
      </p>
      <div className={styles.buttons}>
        <ActionButton action={openAudienceView} context={null} />
        <ActionButton action={toggleBlank} context={null} />
        {spotlight && <Button onPress={() => setSpotlight(false)}>Turn off the spotlight</Button>}
      </div>
      {lecture && !lecture.isTrial ? <LecturePanel run={lecture} /> : <LessonSteps />}
      <p className="text-2 fs-12">
        Clicker keys, in every window: Page Down to go on, Page Up to go back, B to blank the screen, F5 to return to
        live, Esc twice to end a lecture.
      </p>
      <StateNotes />
    </aside>
  );
}

/**
 * Shows the steps and notes of the open lesson. Without a lesson, the presenter steps through the timeline's moments
 * instead.
 */
function LessonSteps() {
  const lesson = useTopic('lesson.run', null) ?? null;
  const { isLesson, step } = useSteps();
  return (
    <>
      <div className={styles.buttons} role="group" aria-label={isLesson ? 'Steps of the lesson' : 'Moments'}>
        <Button icon="chevron-left" onPress={() => step(-1)}>
          {isLesson ? 'Previous step' : 'Previous event'}
        </Button>
        <Button trailing="chevron-right" onPress={() => step(1)}>
          {isLesson ? 'Next step' : 'Next event'}
        </Button>
      </div>
      {lesson && (
        <section aria-label="Notes of the step" className={styles.notes}>
          <h3>
            {lesson.step.title}{' '}
            <span>
              step {lesson.index + 1} of {lesson.steps.length}
            </span>
          </h3>
          {lesson.step.notes.length > 0 ? (
            <BlockText blocks={lesson.step.notes} />
          ) : (
            <p className="text-2 fs-12">This step has no notes.</p>
          )}
        </section>
      )}
    </>
  );
}
