import { expect, test } from 'vitest';
import { streamFields } from '#features/config/model/stream/fields/all.ts';
import { ANSWER_CHARS, fitted, pageOf } from './answer.ts';
import { harmOfHeaders, refuseReserved } from './consent-kind.ts';
import { plainValues, wireValues } from './plain-config.ts';
import { mcpArguments, SET_UPS } from './set-up.ts';

test('an answer has readable times, and shows characters that would hide text', () => {
  const answer = { at: 1_800_000_000_000, bytes: 1_800_000_000_000, rate: 1 / 3, data: 'a\u{E0041}b', none: undefined };

  expect(fitted(answer)).toEqual({
    at: '2027-01-15T08:00:00.000Z',
    bytes: 1_800_000_000_000,
    rate: 0.33,
    data: 'a[U+E0041]b',
  });
});

test.each([
  { data: 'x'.repeat(8_000_000) },
  { headers: Array.from({ length: 5_000 }, () => ['name', 'y'.repeat(500)]) },
  { metadata: Object.fromEntries(Array.from({ length: 5_000 }, (_, i) => [`key${i}`, 'z'.repeat(500)])) },
])('what is too large is cut, and says so (%#)', (answer) => {
  const text = JSON.stringify(fitted(answer));

  expect(text.length).toBeLessThanOrEqual(ANSWER_CHARS);
  expect(text).toMatch(/\d more (characters )?left out/);
});

test('pages of long rows follow each other without a hole', () => {
  const all = Array.from({ length: 1_000 }, (_, i) => ({ name: String(i).repeat(100) }));
  const first = pageOf(all, { offset: 0, limit: 200 });

  expect(first.rows.length).toBeLessThan(200);
  expect(fitted(first)).toEqual(first);
  expect(first.more).toContain(`offset ${first.rows.length},`);
  expect(pageOf(all, { offset: 990, limit: 200 })).toEqual({ total: 1_000, rows: all.slice(990) });
});

test('durations and sizes are written with units', () => {
  const wire = wireValues({ max_age: '7d', duplicate_window: '0s', max_bytes: '1MB', max_msgs: 5 }, streamFields);

  expect(wire).toEqual({ max_age: 7 * 86_400e9, duplicate_window: 0, max_bytes: 1_000_000, max_msgs: 5 });
  expect(wireValues(plainValues(wire, streamFields), streamFields)).toEqual(wire);
  expect(() => wireValues({ max_age: 'a week' }, streamFields)).toThrow('max_age');
});

test("nothing is sent to what can be one of the servers' subjects", () => {
  for (const subject of ['$JS.API.STREAM.PURGE.A', ' $KV.a.b', '{{n}}.a', '>'])
    expect(() => refuseReserved(subject)).toThrow('Refused');
  for (const subject of ['orders.{{n}}', '$SRV.PING', undefined]) expect(() => refuseReserved(subject)).not.toThrow();
});

test('headers that can cost messages are reported, and others are not', () => {
  expect(harmOfHeaders([['Nats-Msg-Id', 'a']])).toEqual([]);
  expect(
    harmOfHeaders([
      ['nats-rollup', 'all'],
      ['Nats-Expected-Last-Msg-Id', 'a'],
    ]),
  ).toHaveLength(2);
  expect(() => harmOfHeaders([['Nats-Trace-Dest', '$KV.a.b']])).toThrow('Refused');
});

test('the lines for assistants keep a path with spaces and backslashes', () => {
  const args = mcpArguments({ workspace: 'C:\\My lab\\new', isReadOnly: true });

  const files = SET_UPS.map(({ text }) => text(args)).filter((text) => text.startsWith('{'));

  expect(files).toHaveLength(5);
  for (const text of files)
    expect(Object.values(JSON.parse(text) as object)).toMatchObject([{ jetlab: { command: 'jetlab', args } }]);
  expect(SET_UPS[0].text(args)).toBe("claude mcp add jetlab -- jetlab mcp --workspace 'C:\\My lab\\new' --read-only");
});
