import { expect, test } from 'vitest';
import { COURSES } from '#features/teaching/model/lesson/courses.ts';
import type { LessonProgress } from '#features/teaching/model/lesson/lesson.ts';
import { lessonAfter } from '../list/lesson-groups.ts';
import { sampleLesson } from '../sample-lesson.ts';
import { coursesOf } from './course-progress.ts';

const IDS = COURSES[0]!.lessons;
const DONE: LessonProgress = { at: 'done', when: 1, step: null };
const lessonsWith = (...progress: LessonProgress[]) =>
  IDS.map((id, index) => sampleLesson({ id, progress: progress[index] ?? { at: 'not-started' } })).toReversed();

test('a course goes on with its first lesson that is not done, or with one that was begun', () => {
  const begun: LessonProgress = { at: 'started', step: 2, title: 'A', since: 1 };

  expect(coursesOf(lessonsWith(DONE))[0]).toMatchObject({ done: 1, next: { id: IDS[1] } });
  expect(coursesOf(lessonsWith(DONE, { at: 'not-started' }, begun))[0]?.next?.id).toBe(IDS[2]);
  expect(coursesOf(lessonsWith(...IDS.map(() => DONE)))[0]).toMatchObject({ done: IDS.length, next: null });
});

test('the next lesson is that of the course, and there is none after its last', () => {
  expect(IDS.map((id) => lessonAfter(id, lessonsWith())?.id)).toEqual([...IDS.slice(1), undefined]);
});
