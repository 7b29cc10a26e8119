import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { TEST_ENTRIES } from '#core/testing/test-core.ts';
import { COURSES } from '../../model/lesson/courses.ts';
import type { LessonFile } from '../../model/lesson/lesson-file.ts';
import { parseLessonText } from '../../model/lesson/lesson-text.ts';
import { parseLesson } from './file/parse-lesson.ts';
import { TRUTHS } from './testing/truths.ts';

const course = readdirSync(TEST_ENTRIES.course)
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => ({ name, text: readFileSync(join(TEST_ENTRIES.course, name), 'utf8') }));
const ids = course.map(({ name }) => name.replace(/\.yaml$/, ''));
const files = course.flatMap(({ text }) => parseLesson(text).file ?? []);

const filesOf = (lessons: readonly string[]) => files.filter(({ id }) => lessons.includes(id));

/** The place of the right choice, from 0, in each prediction that has choices. */
function rightPlaces(lessons: readonly LessonFile[]): { place: number; isLast: boolean }[] {
  return lessons
    .flatMap(({ steps }) => steps)
    .flatMap((step) => {
      if (step.kind !== 'predict' || !step.choices) return [];
      const place = step.choices.findIndex(({ right }) => right);
      return { place, isLast: place === step.choices.length - 1 };
    });
}

describe.each(course)('$name', ({ name, text }) => {
  const { file, problems } = parseLesson(text);

  test('is a valid lesson, and its file has the name of its id', () => {
    expect(problems).toEqual([]);
    expect(`${file?.id}.yaml`).toBe(name);
  });

  test('requires only lessons that exist', () => {
    expect(ids).toEqual(expect.arrayContaining(file?.requires ?? []));
  });

  test('has predictions, tasks and results, and compares each prediction with a result', () => {
    const kinds = file?.steps.map(({ kind }) => kind) ?? [];
    const predicted = file?.steps.flatMap((step) => (step.kind === 'predict' ? [step.id] : []));
    const shown = file?.steps.flatMap((step) =>
      step.kind === 'results' ? step.rows.flatMap((row) => row.prediction ?? []) : [],
    );

    expect(kinds).toEqual(expect.arrayContaining(['predict', 'do']));
    expect(kinds).toContain('results');
    expect(shown?.toSorted()).toEqual(predicted?.toSorted());
  });

  test('says what each step with a condition waits for', () => {
    const silent = file?.steps.filter((step) => 'until' in step && step.until && !step.waits);

    expect(silent?.map(({ id }) => id)).toEqual([]);
  });

  test('has no {{…}} or ** left in its texts after they are parsed', () => {
    const texts = file?.steps.flatMap((step) => step.text ?? []) ?? [];

    expect(JSON.stringify(texts.map(parseLessonText))).not.toMatch(/[{]{2}|[*]{2}/);
  });

  test('measures every value that truths.ts checks', () => {
    const measured = file?.steps.flatMap(({ measure }) => measure.map((item) => item.name));

    expect(measured).toEqual(expect.arrayContaining(Object.keys(TRUTHS[file?.id ?? ''] ?? { missing: 0 })));
  });

  test('names its JSON Schema in the first line, for editors', () => {
    expect(text).toMatch(/^# yaml-language-server: \$schema=\.\.\/schemas\/lesson\.schema\.json\n/);
  });
});

test('each chapter has one title, and each lesson its own place in it', () => {
  const titles = new Set(files.map(({ chapter }) => `${chapter.number} ${chapter.title}`));

  expect(titles.size).toBe(new Set(files.map(({ chapter }) => chapter.number)).size);
  expect(new Set(files.map(({ chapter, order }) => `${chapter.number} ${order}`)).size).toBe(files.length);
});

test('no place has more than half of all right choices', () => {
  const places = rightPlaces(files);
  const half = places.length / 2;

  expect(places.filter(({ place }) => place === 0).length, 'first').toBeLessThanOrEqual(half);
  expect(places.filter(({ place }) => place === 1).length, 'second').toBeLessThanOrEqual(half);
  expect(places.filter(({ isLast }) => isLast).length, 'last').toBeLessThanOrEqual(half);
});

describe.each(COURSES)('the course $title', ({ lessons }) => {
  test('has five to seven lessons, and all of them exist', () => {
    expect(lessons.length).toBeGreaterThanOrEqual(5);
    expect(lessons.length).toBeLessThanOrEqual(7);
    expect(ids).toEqual(expect.arrayContaining([...lessons]));
  });

  test('has the right choice in at least two places', () => {
    expect(new Set(rightPlaces(filesOf(lessons)).map(({ place }) => place)).size).toBeGreaterThanOrEqual(2);
  });
});

test('no lesson is in two courses', () => {
  const all = COURSES.flatMap(({ lessons }) => lessons);

  expect(all).toEqual([...new Set(all)]);
});

test('the course “Failover in 45 minutes” takes 45 minutes', () => {
  const lessons = COURSES.find(({ title }) => title === 'Failover in 45 minutes')?.lessons ?? [];

  expect(filesOf(lessons).reduce((sum, { minutes }) => sum + minutes, 0)).toBe(45);
});
