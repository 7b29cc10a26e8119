import { formatLength } from '#basics/text/elapsed.ts';
import type { FileProblem } from '#basics/yaml/file-problem.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import type { LessonProgress, LessonStepView, LessonSummary } from '../model/lesson/lesson.ts';
import type { DrivenLesson } from '../service/lesson/drive-lesson.ts';

/** Formats the output of `jetlab lesson list`. */
export function lessonLines(lessons: readonly LessonSummary[], style: Style): string[] {
  return table(
    [{ title: 'ID' }, { title: 'LESSON' }, { title: 'CHAPTER' }, { title: 'MINUTES', align: 'right' }, { title: '' }],
    lessons.map(({ id, title, chapter, minutes, progress, problems }) => [
      id,
      style.strong(title),
      chapter.title,
      minutes === 0 ? '' : String(minutes),
      problems[0] ? style.bad(`line ${problems[0].line}: ${problems[0].text}`) : formatProgress(progress),
    ]),
  );
}

function formatProgress(progress: LessonProgress): string {
  if (progress.at === 'not-started') return 'not started';
  return progress.at === 'done' ? 'done' : `at step ${progress.step + 1}`;
}

/** Formats the output of `jetlab lesson check`: every problem with its line and column. */
export function problemLines(
  path: string,
  problems: readonly FileProblem[],
  style: Style,
  what: 'lesson' | 'lecture' = 'lesson',
): string[] {
  return [
    style.bad(`${path} is not a valid ${what}.`),
    ...problems.map(({ line, column, text }) => `  line ${line}, column ${column}: ${text}`),
  ];
}

/** Formats the line for a step that has begun. */
export function stepLines({ title, kind, index }: LessonStepView, style: Style): string[] {
  return [`${String(index + 1).padStart(2)}  ${title} ${style.faint(kind)}`];
}

/** Formats the result of a lesson that Jetlab ran by itself: each measured value, with the prediction for it. */
export function drivenLines({ title, tookMs, rows, values }: DrivenLesson, style: Style): string[] {
  const shown = rows.map(({ label, measured, prediction }) => [
    label,
    style.strong(measured.text),
    prediction === null ? '' : `predicted: ${prediction.text}`,
  ]);
  return [
    '',
    ...table([{ title: 'MEASURED' }, { title: '' }, { title: '' }], shown),
    '',
    `${title}: finished every step in ${formatLength(tookMs)} and measured ${values.length} values. Jetlab restored the lab.`,
  ];
}
