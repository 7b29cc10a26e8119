import { expect, test } from 'vitest';
import type { LogLevel, LogLine } from '#broker/cluster/lab/model/node.ts';
import { filterLog, logAsText, logFileName, markMatches, mergeLog, type LogFilter } from './log-view.ts';

let seq = 0;
const line = (text: string, level: LogLevel = 'INF', node = 'n1', at = 0): LogLine => ({
  node,
  seq: (seq += 1),
  at,
  level,
  text,
});
const filter = (over: Partial<LogFilter> = {}): LogFilter => ({
  levels: 'all',
  search: '',
  onlyMatches: false,
  showNoise: false,
  ...over,
});
const lines = [
  line('Server is ready'),
  line('Router connection closed', 'WRN'),
  line('route 127.0.0.1:6222: connection refused', 'ERR'),
  line("Can't start JetStream", 'FTL'),
];

test('shows the lines of a log level and of all more severe levels', () => {
  expect(filterLog(lines, filter({ levels: 'warnings' })).lines.map((l) => l.level)).toEqual(['WRN', 'ERR', 'FTL']);
  expect(filterLog(lines, filter({ levels: 'errors' })).lines.map((l) => l.level)).toEqual(['ERR', 'FTL']);
});

test('a search marks its lines and keeps the others in view', () => {
  const found = filterLog(lines, filter({ search: 'ROUTE' }));

  expect(found.lines).toHaveLength(4);
  expect(found.matches).toEqual([1, 2]);
});

test('shows only matching lines on request', () => {
  const found = filterLog(lines, filter({ search: 'route', onlyMatches: true }));

  expect(found.lines).toHaveLength(2);
  expect(found.matches).toEqual([0, 1]);
});

test('hides and counts errors about the port that always refuses connections', () => {
  const noisy = [
    ...lines,
    line('Error trying to connect to route (attempt 1): dial tcp 127.0.0.1:1: connect: connection refused', 'ERR'),
  ];

  expect(filterLog(noisy, filter())).toMatchObject({ hiddenNoise: 1, lines });
  expect(filterLog(noisy, filter({ showNoise: true }))).toMatchObject({ hiddenNoise: 0, lines: noisy });
});

test('hides and counts warnings that Jetlab’s own health checks cause', () => {
  const noisy = [line('Healthcheck failed: "JetStream stream is not current"', 'WRN'), line('Server is ready')];

  expect(filterLog(noisy, filter())).toMatchObject({ hiddenNoise: 1, lines: [{ text: 'Server is ready' }] });
});

test('a refused route to a real port is not noise', () => {
  expect(filterLog([line('route 127.0.0.1:16222: refused', 'ERR')], filter()).hiddenNoise).toBe(0);
});

test.each([
  ['a-B-b', 'b', ['a-', '*B', '-', '*b']],
  ['abc', 'x', ['abc']],
  ['xx', 'x', ['*x', '*x']],
  ['', 'x', ['']],
  ['a.b', '.', ['a', '*.', 'b']],
])('splits the text %j at the matches of %j into %j', (text, search, parts) => {
  expect(markMatches(text, search).map((p) => (p.isMatch ? `*${p.text}` : p.text))).toEqual(parts);
});

test('sorts the lines of several nodes by time', () => {
  const merged = mergeLog([line('b', 'INF', 'n2', 20), line('a', 'INF', 'n1', 10), line('c', 'INF', 'n1', 30)]);

  expect(merged.map((l) => l.text)).toEqual(['a', 'b', 'c']);
});

test('saves the shown lines with times in UTC', () => {
  expect(logAsText([line('Server is ready', 'INF', 'n1', Date.UTC(2026, 10, 21, 14, 32, 7, 914))])).toBe(
    '2026-11-21T14:32:07.914Z n1 [INF] Server is ready',
  );
  expect(logFileName(['n1', 'n2'], Date.UTC(2026, 10, 21, 14, 32, 7))).toBe('jetlab-n1-n2-2026-11-21T14-32-07.log');
});
