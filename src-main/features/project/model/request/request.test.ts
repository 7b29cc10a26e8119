import { expect, test } from 'vitest';
import { differences } from './differences.ts';
import { Filler } from './fill-in.ts';
import { partAt } from './json-value.ts';
import { junitText } from './junit.ts';
import { failed, type RequestOutcome } from './outcome.ts';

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
