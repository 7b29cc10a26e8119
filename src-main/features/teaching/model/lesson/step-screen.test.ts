import { expect, test } from 'vitest';
import { LessonFile } from './lesson-file.ts';
import { screenOf } from './step-screen.ts';

function screensOf(changes: object, ...steps: object[]) {
  const file = LessonFile.parse({
    jetlab: 'lesson',
    version: 1,
    id: 'a',
    title: 'A',
    summary: 'A',
    chapter: { number: 1, title: 'A' },
    goal: 'A',
    minutes: 1,
    nodes: 3,
    sees: [{ icon: 'check', text: 'A' }],
    changes,
    steps: steps.map((step, index) => ({ kind: 'explain', id: `s${index}`, title: 'A', text: 'A', ...step })),
  });
  return file.steps.map((_, index) => screenOf(file, index));
}

test('a step without a screen keeps the one before it, and the first takes the one after it', () => {
  const steps = [{}, { point: 'kv.list' }, { point: 'timeline' }, { point: 'streams.list' }, {}];

  expect(screensOf({}, ...steps)).toEqual(['kv.list', 'kv.list', 'kv.list', 'streams.list', 'streams.list']);
  expect(screensOf({}, {}, {})).toEqual(['stage', 'stage']);
});

test.each([
  [{ streams: ['LAB_A'], cluster: 'n1 is killed' }, 'stage'],
  [{ streams: ['LAB_A'] }, 'stream.messages'],
  [{ buckets: ['LAB_a'] }, 'kv.keys'],
  [{}, 'live.listen'],
])('a lesson that changes %j shows %s behind the publish drawer, unless the step names a screen', (changes, screen) => {
  expect(screensOf(changes, { point: 'publish' }, { point: 'publish', screen: 'monitor.logs' })).toEqual([
    screen,
    'monitor.logs',
  ]);
});
