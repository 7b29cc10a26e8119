import { expect, test } from 'vitest';
import { differences } from './differences.ts';
import { Filler } from './fill-in.ts';
import { partAt } from './json-value.ts';
import { junitText } from './junit.ts';
import { failed, type RequestOutcome } from './outcome.ts';
import { withTyped } from './typed-variables.ts';

const SOURCES = { index: 4, now: Date.UTC(2026, 0, 2), random: () => 0.5 };

test('a text that is only one field keeps the type of its value', () => {
  const filler = new Filler({ total: 12.5, open: true, id: 'a1', list: [1] }, SOURCES);

  expect(
    filler.value({
      total: '{{total}}',
      n: '{{n}}',
      text: 'order {{id}}, {{total}}',
      list: '{{ list }}',
      '{{id}}': null,
    }),
  ).toEqual({ total: 12.5, n: 5, text: 'order a1, 12.5', list: [1], a1: null });
  expect(filler.problems).toEqual([]);
});

test('a field can be a part of a variable', () => {
  const filler = new Filler({ order: { id: 'a"1', items: [{ n: 2 }] } }, SOURCES);

  expect(filler.value(['{{order.items[0].n}}', 'o.{{ order.items.0.n }}'])).toEqual([2, 'o.2']);
  expect(filler.body('{"id":"{{order.id}}"}')).toBe('{"id":"a\\"1"}');
  expect(filler.problems).toEqual([]);
});

test.each(['{{total + 1}}', '{{total | round}}', '{{now + 1h}}', '{{total.cents}}'])('%s is no field', (written) => {
  const filler = new Filler({ total: 1 }, SOURCES);

  expect(filler.value(written)).toBe(written);
  expect(filler.problems).toHaveLength(1);
});

test('blanks around a field stay, and a backslash keeps its braces', () => {
  const written = [' {{id}}\n', String.raw`\{{id}}`];

  expect(new Filler({ id: 1 }, SOURCES).value(written)).toEqual([' 1\n', '{{id}}']);
});

test('a value of --var stays a text if it replaces one', () => {
  const typed = { text: '2', count: '2', made: '2', quoted: '"2"', other: 'true' };

  expect(withTyped({ text: '1', count: 1, made: '{{int}}' }, {}, typed)).toEqual({
    text: '2',
    count: 2,
    made: 2,
    quoted: '2',
    other: true,
  });
});

test('unknown fields are named once and stay as text', () => {
  const filler = new Filler({}, SOURCES);

  expect(filler.text('a {{what}} b {{what}}')).toBe('a {{what}} b {{what}}');
  expect(filler.problems).toEqual(['There is no field what.']);
});

test.each([
  ['fewer fields', { a: 1 }, { a: 1, b: 2 }, []],
  ['a wrong value', { a: { b: [1, 2] } }, { a: { b: [1, 3] } }, ['a.b[1]: expected 2, got 3']],
  ['a missing field', { a: null }, {}, ['a: missing']],
  ['a list of another length', [1], [], ['expected 1 item, got 0']],
  ['text for a number', { a: 1 }, { a: '1' }, ['a: expected 1, got "1"']],
  ['anything', { a: '{{any}}' }, { a: [] }, []],
  ['an object for a list', [], {}, ['expected [], got {}']],
  ['the name of an inherited field', { toString: 1 }, {}, ['toString: missing']],
])('compares %s', (_, expected, found, reported) => {
  expect(differences(expected, found)).toEqual(reported);
});

test('finds a part by its path', () => {
  expect(partAt({ answer: { items: [{ id: 7 }] } }, 'answer.items.0.id')).toBe(7);
  expect(partAt({ answer: { items: [1, { id: 7 }] } }, 'answer.items[1].id')).toBe(7);
  expect(partAt({ answer: { 'items[1]': 7 } }, 'answer.items[1]')).toBe(7);
  expect(partAt({ answer: 'text' }, 'answer.length')).toBeUndefined();
});

test('a report for build servers is XML whatever the messages contain', () => {
  const step = { name: 'a "<b>" \u0001', subject: 's', result: null, answer: null };
  const outcome: RequestOutcome = {
    name: 'x & y',
    at: SOURCES.now,
    tookMs: 1_500,
    isMet: false,
    steps: [{ ...step, checks: [failed('It <fails>', 'no ]]>')] }],
  };

  expect(junitText([{ file: 'a.yaml', outcome }])).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="jetlab request run" tests="1" failures="1" errors="0" skipped="0">
  <testsuite name="x &amp; y" file="a.yaml" tests="1" failures="1" errors="0" skipped="0" time="1.500" timestamp="2026-01-02T00:00:00">
    <testcase classname="a.yaml" name="a &quot;&lt;b&gt;&quot; \uFFFD" time="0.000">
      <failure message="It &lt;fails&gt;: no ]]&gt;">It &lt;fails&gt;: no ]]&gt;</failure>
    </testcase>
  </testsuite>
</testsuites>
`);
});

test('a value is escaped in each line of NDJSON', () => {
  const lines = new Filler({ name: 'a"b' }, SOURCES).body('{"n":"{{name}}"}\n{"n":"{{name}}"}\n').trim().split('\n');

  expect(lines.map((line): unknown => JSON.parse(line))).toEqual([{ n: 'a"b' }, { n: 'a"b' }]);
});
