import type { LessonSummary } from '#features/teaching/model/lesson/lesson.ts';
import { ActionButton, shownKeys, useAvailability } from '#renderer/actions/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { isLoadActive } from '#renderer/state/load.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { FileProblems } from '../../import/FileProblems.tsx';
import { changeRows, SEES_ICONS } from '../format.ts';
import { onLesson, startLesson } from '../lesson-actions.ts';
import { pathOfLesson } from '../lesson-path.ts';
import { useLessonView } from '../lesson-view.ts';
import { BlockText } from '../panel/BlockText.tsx';
import { LessonFileMenu } from './LessonFileMenu.tsx';
import styles from './LessonInspector.module.css';
import { LessonSketch } from './LessonSketch.tsx';

interface LessonInspectorProps {
  /** The selected lesson; `null` if the URL names a lesson that does not exist. */
  lesson: LessonSummary | null;
  onClose: () => void;
}

/**
 * The side panel that introduces a lesson: its goal, what the learner will see, what the lesson changes in the lab, and
 * the start button.
 */
export function LessonInspector({ lesson, onClose }: LessonInspectorProps) {
  if (!lesson)
    return (
      <Inspector label="Lesson" head={<h2>No such lesson</h2>} onClose={onClose}>
        <Section>
          <EmptyState icon="book" title="This lesson does not exist any more">
            It was removed, or its id has changed. Choose another lesson from the list.
          </EmptyState>
        </Section>
      </Inspector>
    );
  return (
    <Inspector
      label={`Lesson: ${lesson.title}`}
      head={
        <>
          <h2 className="ellipsis" title={lesson.title}>
            <SafeText text={lesson.title} />
          </h2>
          <LessonFileMenu lesson={lesson} />
        </>
      }
      onClose={onClose}
      foot={lesson.problems.length === 0 && <Begin lesson={lesson} />}
    >
      {lesson.problems.length > 0 ? (
        <Section title="Correct this file to run the lesson">
          <FileProblems file={lesson.file} problems={lesson.problems} />
        </Section>
      ) : (
        <>
          <LessonSketch lesson={lesson} />
          <Section>
            <BlockText blocks={lesson.goal} />
          </Section>
          <Section title="You will see">
            <ul className={styles.sees}>
              {lesson.sees.map(({ icon, text }) => (
                <li key={text}>
                  <Icon name={SEES_ICONS[icon]} size={14} />
                  <SafeText text={text} />
                </li>
              ))}
            </ul>
          </Section>
          <Section title="It will change">
            <dl className={styles.changes}>
              {changeRows(lesson.changes).map(([what, becomes]) => (
                <div key={what}>
                  <dt>{what}</dt>
                  <dd className={cx(becomes.startsWith('LAB_') && 'mono')}>
                    <SafeText text={becomes} />
                  </dd>
                </div>
              ))}
            </dl>
          </Section>
          {lesson.requires.length > 0 && (
            <Section title="Do these lessons first">
              <ul className={styles.sees}>
                {lesson.requires.map(({ id, title, done }) => (
                  <li key={id}>
                    <Icon name={done ? 'check' : 'pending'} size={14} label={done ? 'done' : 'not done'} />
                    <PathLink to={pathOfLesson(id)}>
                      <SafeText text={title} />
                    </PathLink>
                  </li>
                ))}
              </ul>
            </Section>
          )}
        </>
      )}
    </Inspector>
  );
}

/** The buttons that start or continue a lesson, and a hint on how to show it to a class. */
function Begin({ lesson }: { lesson: LessonSummary }) {
  const run = useTopic('lesson.run', null);
  const fold = useLessonView((view) => view.fold);
  const stopsLoad = isLoadActive(useTopic('load.status', null));
  const context = onLesson(lesson);
  const available = useAvailability(startLesson, context);
  const begin = context.step === null ? 'Start' : `Continue at step ${context.step}`;
  return (
    <div className={styles.begin}>
      {run?.id === lesson.id ? (
        <Button variant="primary" size="lg" icon="book" onPress={() => fold(false)} className={styles.wide}>
          Open at the left: step {run.index + 1} of {run.steps.length}
        </Button>
      ) : (
        <div className={styles.buttons}>
          <ActionButton
            action={{ ...startLesson, label: stopsLoad ? `Stop the load and ${begin.toLowerCase()}` : begin }}
            context={context}
            variant="primary"
            size="lg"
            words="label"
            className={styles.wide}
          />
          {context.step !== null && (
            <ActionButton
              action={{ ...startLesson, label: 'Start over' }}
              context={{ ...context, from: 'beginning' }}
              size="lg"
              words="label"
              withIcon={false}
            />
          )}
        </div>
      )}
      <p className="text-3 fs-11">
        {available === true || run?.id === lesson.id
          ? `For a class: turn on projector mode, ${shownKeys('Mod+Shift+P')}.`
          : available}
      </p>
    </div>
  );
}
