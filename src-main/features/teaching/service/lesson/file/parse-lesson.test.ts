import { describe, expect, test } from 'vitest';
import { parseLesson } from './parse-lesson.ts';

const text = `jetlab: lesson
version: 1
id: sample
title: A sample
summary: One line
chapter: { number: 1, title: First }
goal: To be read.
minutes: 5
nodes: 3
sees:
  - { icon: leader, text: who leads }
changes:
  streams: [LAB_A]
  cluster: the leader is killed
setUp:
  - { do: stream.create, stream: LAB_A, subjects: [lab.a], duplicate_window: 2s }
steps:
  - kind: explain
    id: who
    title: Who leads
    text: Look at **it**.
    measure: [{ name: victim, label: Leader, see: leader, group: LAB_A }]
  - kind: predict
    id: guess
    title: Your guess
    question: How long
    number: { unit: ms, min: 0, max: 20000, near: gap, within: 2000 }
  - kind: do
    id: kill
    title: Kill it
    text: Kill {{victim}}.
    until: { see: leader, group: LAB_A, differsFrom: victim }
    forMe: [{ do: node.kill, node: value victim }]
    measure: [{ name: gap, label: Gap, see: load.gap }]
  - kind: results
    id: shown
    title: What came of it
    text: It took {{gap}}.
    rows: [{ value: gap, prediction: guess }]
`;

test('a lesson is read with times in milliseconds and defaults filled in', () => {
  const { file, problems } = parseLesson(text);

  expect(problems).toEqual([]);
  expect(file).toMatchObject({
    id: 'sample',
    requires: [],
    setUp: [{ do: 'stream.create', duplicate_window: 2_000, replicas: 3, storage: 'file' }],
    steps: [{ kind: 'explain', figures: [] }, {}, { forMe: [{ node: 'value victim' }] }, {}],
  });
});

describe('reports a problem with its line and column', () => {
  test.each([
    [
      'a stream without the prefix of lessons',
      'streams: [LAB_A]',
      'streams: [ORDERS]',
      13,
      13,
      'a stream of the lesson',
    ],
    [
      'a stream that changes does not list',
      'streams: [LAB_A]',
      'streams: [LAB_B]',
      16,
      34,
      'List LAB_A under changes, streams',
    ],
    ['a subject outside the lesson', '[lab.a]', '[orders.a]', 16, 52, 'begins with lab.'],
    ['a wildcard for every subject', '[lab.a]', "['>']", 16, 52, 'begins with lab.'],
    ['an unknown action', 'do: node.kill', 'do: shell', 33, 19, 'not "shell"'],
    [
      'the leader of an unlisted stream',
      'node: value victim',
      'node: leader of LAB_X',
      33,
      36,
      'List LAB_X under changes',
    ],
    ['a value that no step measures', 'Kill {{victim}}.', 'Kill {{prey}}.', 31, 11, 'No earlier step measures prey'],
    ['a missing comparison', ', differsFrom: victim', '', 32, 12, 'a comparison is missing'],
    ['a word compared as a number', 'differsFrom: victim', 'atLeast: 3', 32, 12, 'leader is a word'],
    ['an unknown reading', 'see: load.gap', 'see: load.gaps', 34, 45, 'not "load.gaps"'],
    [
      'an unknown prediction',
      'prediction: guess',
      'prediction: none',
      39,
      38,
      'No earlier step asks for the prediction none',
    ],
    ['an unknown place on the screen', 'text: Look', 'point: nowhere\n    text: Look', 21, 12, 'nowhere'],
    ['an id that an earlier step has', 'id: shown', 'id: kill', 36, 9, 'An earlier step already has the id kill'],
    [
      'an undeclared fault of the cluster',
      '  cluster: the leader is killed\n',
      '',
      13,
      3,
      'Add the field cluster: node.kill',
    ],
    [
      'a measure in a step that needs optional programs',
      'steps:\n  - kind: explain',
      'programs: optional\nsteps:\n  - kind: explain\n    point: live.trace',
      19,
      5,
      'cannot predict or measure',
    ],
    ['an unknown field', 'minutes: 5', 'minuets: 5', 8, 10, 'The field minuets does not exist'],
    ['a lesson that requires itself', 'minutes: 5', 'minutes: 5\nrequires: [sample]', 9, 12, 'before itself'],
    ['an unknown version', 'version: 1', 'version: 2', 2, 10, 'it must be 1, not 2'],
  ])('%s', (_, from, to, line, column, reported) => {
    const { file, problems } = parseLesson(text.replace(from, to));

    expect(file).toBeNull();
    const all = problems.map((problem) => `${problem.line}:${problem.column} ${problem.text}`);
    expect(
      all.find((item) => item.startsWith(`${line}:${column} `)),
      all.join('\n'),
    ).toContain(reported);
  });
});

test.each([
  ['too long', 'x'.repeat(200_001), 'larger than 200 kB'],
  ['nested too deeply', '['.repeat(5_000), 'nested too deeply'],
  ['made of nested aliases', bomb(), 'nested too deeply'],
  ['empty', '', 'it must be an object'],
])('refuses a text that is %s, with the reason', (_, hostile, reported) => {
  const { file, problems } = parseLesson(hostile);

  expect(file).toBeNull();
  expect(problems[0]?.text).toContain(reported);
});

function bomb(): string {
  const levels = Array.from({ length: 12 }, (_, i) => `a${i + 1}: &a${i + 1} [${Array(9).fill(`*a${i}`).join(', ')}]`);
  return ['a0: &a0 [x, x]', ...levels].join('\n');
}
