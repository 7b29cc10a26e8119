import type { KeyboardEvent } from 'react';
import type { LessonSummary } from '#features/teaching/model/lesson/lesson.ts';
import { runAction, useToolsNow } from '#renderer/actions/index.ts';
import { focusByArrow } from '#renderer/features/files/focus-by-arrow.ts';
import { keepInView } from '#renderer/features/files/keep-in-view.ts';
import { useTopic } from '#renderer/host/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { onLesson, startLesson } from '../lesson-actions.ts';
import { goesOnAt, type LessonGroup } from './lesson-groups.ts';
import styles from './LessonList.module.css';

interface LessonListProps {
  groups: readonly LessonGroup[];
  shown: LessonSummary | null;
  /** Called when the arrow keys move the selection. */
  onSelect: (id: string) => void;
  /** Called on a click or Space. */
  onOpen: (id: string) => void;
}

/**
 * Lists the lessons by chapter, as an ARIA listbox with one tab stop. Arrows, Home and End move the focus. Space shows
 * the focused lesson, and Enter starts or continues it.
 */
export function LessonList({ groups, shown, onSelect, onOpen }: LessonListProps) {
  const tools = useToolsNow();
  const run = useTopic('lesson.run', null);
  const rows = groups.flatMap(({ lessons }) => lessons);
  const tabStop = rows.some(({ id }) => id === shown?.id) ? shown?.id : rows[0]?.id;
  const begin = (lesson: LessonSummary) =>
    // Ignore a rejection, because `runAction` has already shown it to the user.
    void runAction(startLesson, onLesson(lesson), tools()).catch(() => {});

  const onKeyDown = (event: KeyboardEvent) => {
    const next = rows[focusByArrow(event, '[role="option"]') ?? -1];
    if (next) onSelect(next.id);
  };

  return (
    <div className={styles.list} role="listbox" aria-label="Lessons" tabIndex={-1} onKeyDown={onKeyDown}>
      {groups.map((group) => (
        <div key={group.key} role="group" aria-labelledby={`chapter ${group.key}`.replaceAll(' ', '-')}>
          <div className={styles.chapter} role="presentation">
            <span id={`chapter ${group.key}`.replaceAll(' ', '-')}>
              {group.number !== null && <span className={styles.number}>{group.number}</span>}
              <SafeText text={group.title} />
            </span>
            <span className="text-3 fs-11 fw-regular">{counted(group.lessons.length, 'lesson')}</span>
          </div>
          {group.lessons.map((lesson) => (
            <div
              key={lesson.id}
              ref={lesson.id === shown?.id ? keepInView : null}
              role="option"
              aria-selected={lesson.id === shown?.id}
              tabIndex={lesson.id === tabStop ? 0 : -1}
              className={cx(styles.row, lesson.id === shown?.id && styles.selected)}
              onClick={() => onOpen(lesson.id)}
              onKeyDown={(event) => {
                if (event.key !== 'Enter' && event.key !== ' ') return;
                event.preventDefault();
                if (event.key === 'Enter') begin(lesson);
                else onOpen(lesson.id);
              }}
              onDoubleClick={() => begin(lesson)}
            >
              <span className={cx(styles.title, 'ellipsis')}>
                <SafeText text={lesson.title} />
              </span>
              <span className={cx(styles.summary, 'ellipsis')}>
                <SafeText text={lesson.summary} />
              </span>
              <span className={styles.small}>{lesson.problems.length === 0 && `${lesson.minutes} min`}</span>
              <span className={styles.small}>
                {lesson.problems.length === 0 && (
                  <>
                    <Icon name={lesson.nodes === 1 ? 'follower' : 'cluster'} size={14} className="text-3" />
                    {counted(lesson.nodes, 'node')}
                  </>
                )}
              </span>
              <State lesson={lesson} step={run?.id === lesson.id ? run.index + 1 : goesOnAt(lesson)} />
            </div>
          ))}
        </div>
      ))}
    </div>
  );
}

/**
 * Shows the learner's progress in a lesson.
 *
 * @param step the current step, or the step at which to continue; `null` if the lesson was not left in the middle
 */
function State({ lesson, step }: { lesson: LessonSummary; step: number | null }) {
  if (lesson.problems.length > 0)
    return (
      <span className={cx(styles.state, 'text-down')}>
        <Icon name="error" size={14} />
        {counted(lesson.problems.length, 'problem')}
      </span>
    );
  if (step !== null)
    return (
      <span className={cx(styles.state, 'text-accent fw-medium')}>
        <Icon name="play" size={14} />
        Step {step} of {lesson.steps}
      </span>
    );
  if (lesson.progress.at === 'done')
    return (
      <span className={cx(styles.state, 'text-ok')}>
        <Icon name="check" size={14} />
        Done
      </span>
    );
  return <span className={styles.state}>Not started</span>;
}
