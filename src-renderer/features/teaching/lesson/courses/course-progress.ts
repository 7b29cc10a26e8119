import { COURSES, type Course } from '#features/teaching/model/lesson/courses.ts';
import type { LessonSummary } from '#features/teaching/model/lesson/lesson.ts';
import { suggested } from '../list/lesson-groups.ts';

/** A course with the progress of the selected learner. */
export interface CourseProgress {
  course: Course;
  lessons: LessonSummary[];
  done: number;
  minutes: number;
  /** The lesson to go on with; `null` if all are done. */
  next: LessonSummary | null;
}

/** Returns each course with its progress. It goes on with the lesson that was begun last, or else the first one to do. */
export function coursesOf(all: readonly LessonSummary[]): CourseProgress[] {
  return COURSES.map((course) => {
    const lessons = course.lessons.flatMap((id) => all.find((lesson) => lesson.id === id) ?? []);
    const toDo = lessons.filter(({ progress }) => progress.at !== 'done');
    return {
      course,
      lessons,
      done: lessons.length - toDo.length,
      minutes: lessons.reduce((sum, { minutes }) => sum + minutes, 0),
      next: suggested(toDo),
    };
  });
}
