import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { laidOutAs, MARKS, merge3, mergeValues } from './merge3.ts';

const text = (...lines: string[]) => lines.join('\n');
const base = text('{', '  "status": "planned",', '  "from": "rotterdam",', '  "km": 102', '}');

test('changes of different lines are both kept', () => {
  const mine = base.replace('planned', 'rerouted');
  const theirs = base.replace('102', '118');

  expect(merge3(base, mine, theirs)).toEqual({
    text: base.replace('planned', 'rerouted').replace('102', '118'),
    conflicts: 0,
  });
});

test('marks a conflict if both sides changed a line differently', () => {
  const merged = merge3(base, base.replace('planned', 'mine'), base.replace('planned', 'theirs'));

  expect(merged.conflicts).toBe(1);
  expect(merged.text).toBe(
    text(
      '{',
      MARKS.mine,
      '  "status": "mine",',
      MARKS.theirs,
      '  "status": "theirs",',
      MARKS.end,
      ...base.split('\n').slice(2),
    ),
  );
});

test('merges equal changes without a conflict, and removes deleted lines', () => {
  const both = base.replace('planned', 'done');
  expect(merge3(base, both, both)).toEqual({ text: both, conflicts: 0 });
  const shorter = text('{', '  "km": 102', '}');
  expect(merge3(base, shorter, base)).toEqual({ text: shorter, conflicts: 0 });
});

test('compact JSON is merged value by value, and stays on one line', () => {
  const compact = '{"host":"a","port":1,"big":12345678901234567890}';
  const theirs = compact.replace('1,', '2,');
  const { text: merged, conflicts } = mergeValues(compact, compact.replace('"a"', '"b"'), theirs);

  expect(conflicts).toBe(0);
  expect(laidOutAs(theirs, merged)).toBe('{"host":"b","port":2,"big":12345678901234567890}');
  expect(laidOutAs(base, merged)).toBe(merged);
  expect(mergeValues('a=1', 'a=2', 'a=3').conflicts).toBe(1);
});

test('merges fields on neighbouring lines, and marks only the field that both changed', () => {
  const pretty = (host: string, port: number, size: number) => JSON.stringify({ host, port, size }, null, 2);
  const { text: merged, conflicts } = mergeValues(pretty('a', 1, 5), pretty('b', 2, 5), pretty('a', 3, 6));

  expect(conflicts).toBe(1);
  expect(merged).toBe(
    text(
      '{',
      '  "host": "b",',
      MARKS.mine,
      '  "port": 2,',
      MARKS.theirs,
      '  "port": 3,',
      MARKS.end,
      '  "size": 6',
      '}',
    ),
  );
  expect(mergeValues(pretty('a', 1, 5), pretty('b', 1, 5), pretty('a', 2, 5)).text).toBe(pretty('b', 2, 5));
});

test('takes the other side if one side changed nothing', async () => {
  const line = fc.constantFrom('a', 'b', 'c', '');
  const lines = fc.array(line, { minLength: 1, maxLength: 8 }).map((all) => all.join('\n'));
  await fc.assert(
    fc.property(lines, lines, (one, other) => {
      expect(merge3(one, other, one).text).toBe(other);
      expect(merge3(one, one, other).text).toBe(other);
    }),
  );
});

test('keeps the changes of both sides if they changed different lines', async () => {
  const lines = fc.array(fc.nat(30).map(String), { minLength: 4, maxLength: 12 });
  await fc.assert(
    fc.property(lines, fc.nat(), fc.nat(), (all, i, j) => {
      const numbered = all.map((line, at) => `${at}: ${line}`);
      const a = i % numbered.length;
      const b = j % numbered.length;
      fc.pre(Math.abs(a - b) > 1);
      const edit = (at: number, word: string) => numbered.map((line, k) => (k === at ? `${line} ${word}` : line));
      const merged = merge3(numbered.join('\n'), edit(a, 'mine').join('\n'), edit(b, 'theirs').join('\n'));
      expect(merged.conflicts).toBe(0);
      expect(merged.text).toContain(`${numbered[a]} mine`);
      expect(merged.text).toContain(`${numbered[b]} theirs`);
    }),
  );
});
