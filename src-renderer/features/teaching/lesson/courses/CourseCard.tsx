import { useId } from 'react';
import type { LessonSummary } from '#features/teaching/model/lesson/lesson.ts';
import { ActionButton, useAvailability } from '#renderer/actions/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { isLoadActive } from '#renderer/state/load.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Meter } from '#renderer/ui/Meter.tsx';
import { onLesson, startLesson } from '../lesson-actions.ts';
import { pathOfLesson } from '../lesson-path.ts';
import { useLessonView } from '../lesson-view.ts';
import type { CourseProgress } from './course-progress.ts';
import styles from './Courses.module.css';

/** One course: what it asks, its lessons, and the button that goes on. */
export function CourseCard({ course, lessons, done, minutes, next }: CourseProgress) {
  const titleId = useId();
  const progress = `${done} of ${lessons.length} done`;
  return (
    <section className={styles.course} aria-labelledby={titleId}>
      <h2 id={titleId}>{course.title}</h2>
      <p className="text-2">{course.summary}</p>
      <div className={styles.progress}>
        <span>{progress}</span>
        <Meter label={`Lessons done in ${course.title}`} share={done / Math.max(1, lessons.length)} text={progress} />
        <span>{minutes} min</span>
      </div>
      <ol className={styles.lessons}>
        {lessons.map((lesson, index) => (
          <li key={lesson.id} aria-current={lesson === next ? 'step' : undefined}>
            {lesson.progress.at === 'done' ? (
              <Icon name="check" size={14} label="done" className="text-ok" />
            ) : (
              <span className="text-3 tabular">{index + 1}</span>
            )}
            <PathLink to={pathOfLesson(lesson.id)}>{lesson.title}</PathLink>
            <span className="text-3 fs-12 tabular">{lesson.minutes} min</span>
          </li>
        ))}
      </ol>
      <div className={styles.goOn}>
        {next === null ? (
          <p className="line gap-6 text-ok fw-medium">
            <Icon name="check" size={16} />
            You have finished this course.
          </p>
        ) : (
          <GoOn lesson={next} isBegun={done > 0 || next.progress.at === 'started'} />
        )}
      </div>
    </section>
  );
}

function GoOn({ lesson, isBegun }: { lesson: LessonSummary; isBegun: boolean }) {
  const run = useTopic('lesson.run', null);
  const fold = useLessonView((view) => view.fold);
  const stopsLoad = isLoadActive(useTopic('load.status', null));
  const context = onLesson(lesson);
  const available = useAvailability(startLesson, context);
  if (run?.id === lesson.id)
    return (
      <Button size="lg" icon="book" onPress={() => fold(false)}>
        Open at the left: step {run.index + 1} of {run.steps.length}
      </Button>
    );
  const begin = isBegun ? 'Continue' : 'Start';
  return (
    <>
      <p className="text-2 fs-12">{available === true ? `Next: ${lesson.summary}` : available}</p>
      <ActionButton
        action={{ ...startLesson, label: stopsLoad && !run ? `Stop the load and ${begin.toLowerCase()}` : begin }}
        context={context}
        variant="primary"
        size="lg"
        words="label"
      />
    </>
  );
}
