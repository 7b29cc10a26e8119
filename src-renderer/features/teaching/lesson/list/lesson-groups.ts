import { COURSES } from '#features/teaching/model/lesson/courses.ts';
import type { LessonSummary } from '#features/teaching/model/lesson/lesson.ts';

export interface LessonGroup {
  key: string;
  /** The chapter number; `null` for the learner's own lessons. */
  number: number | null;
  title: string;
  lessons: LessonSummary[];
}

/**
 * Returns the lessons that contain all words of the filter, grouped by chapter in the host's order. The user's own
 * lessons come last.
 */
export function groupLessons(lessons: readonly LessonSummary[], filter: string): LessonGroup[] {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean);
  const groups = new Map<string, LessonGroup>();
  for (const lesson of lessons) {
    const text = [lesson.title, lesson.summary, lesson.chapter.title, lesson.file].join(' ').toLowerCase();
    if (!words.every((word) => text.includes(word))) continue;
    const isOwn = lesson.from === 'workspace';
    const key = isOwn ? 'own' : `${lesson.chapter.number} ${lesson.chapter.title}`;
    const group = groups.get(key) ?? {
      key,
      number: isOwn || lesson.chapter.title === '' ? null : lesson.chapter.number,
      // A lesson whose file cannot be parsed has no chapter title, so such lessons get a group of their own.
      title: isOwn ? 'Your lessons' : lesson.chapter.title || 'Files with problems',
      lessons: [],
    };
    group.lessons.push(lesson);
    groups.set(key, group);
  }
  return [...groups.values()].toSorted((a, b) => Number(a.number === null) - Number(b.number === null));
}

/**
 * Returns the lesson to suggest. That is the most recently started one, or else the first that is not completed, or
 * else the very first.
 */
export function suggested(lessons: readonly LessonSummary[]): LessonSummary | null {
  const usable = lessons.filter(({ problems }) => problems.length === 0);
  const started = usable
    .flatMap((lesson) => (lesson.progress.at === 'started' ? [{ lesson, since: lesson.progress.since }] : []))
    .toSorted((a, b) => b.since - a.since);
  return started[0]?.lesson ?? usable.find(({ progress }) => progress.at !== 'done') ?? lessons[0] ?? null;
}

/**
 * Returns the lesson that follows this one in its course, or in the list if it is part of none. There is none after the
 * last lesson of a course, or after one of the user's own.
 */
export function lessonAfter(id: string, lessons: readonly LessonSummary[]): LessonSummary | undefined {
  const builtIn = lessons.filter(({ from, problems }) => from !== 'workspace' && problems.length === 0);
  const ids = COURSES.find((course) => course.lessons.includes(id))?.lessons ?? builtIn.map((lesson) => lesson.id);
  return ids.includes(id) ? builtIn.find((lesson) => lesson.id === ids[ids.indexOf(id) + 1]) : undefined;
}

/**
 * Counts the lessons that were completed at least once (`done`), and the total (`of`). Lessons whose files have
 * problems are not counted.
 */
export function doneOf(lessons: readonly LessonSummary[]): { done: number; of: number } {
  const usable = lessons.filter(({ problems }) => problems.length === 0);
  return { done: usable.filter(({ progress }) => progress.at === 'done').length, of: usable.length };
}

/** Returns the 1-based number of the step at which a lesson resumes; `null` if it starts from the beginning. */
export function goesOnAt({ progress }: Pick<LessonSummary, 'progress'>): number | null {
  if (progress.at === 'started') return progress.step + 1;
  return progress.at === 'done' && progress.step !== null ? progress.step + 1 : null;
}
