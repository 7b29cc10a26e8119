import { expect, test } from 'vitest';
import type { HealthReport } from '#features/health/model/report.ts';
import { sampleFinding } from '#features/health/model/testing/sample-finding.ts';
import { nextMorning, formatUntil } from './format-snooze.ts';
import { describeCount, findingsAbout, groupByCheck, splitCause, splitBySnooze } from './health-view.ts';

const FULL = sampleFinding();
const LATE = sampleFinding({ code: 'CONSUMER_008', severity: 'warning' });
const NOTE = sampleFinding({ code: 'OPT_001', severity: 'info', about: { kind: 'node', node: 'n1' } });
const report = (findings: HealthReport['findings']): HealthReport => ({
  at: 0,
  findings,
  checks: [{ code: FULL.code, title: 'Stream near a limit', result: 'found' }],
});

test('counts findings by severity in the right words', () => {
  expect(describeCount([FULL])).toBe('1 critical finding');
  expect(describeCount([FULL, FULL, LATE, NOTE])).toBe('2 critical findings, 1 warning, 1 remark');
});

test('findings of one check are one group, in the order of the report', () => {
  const groups = groupByCheck([FULL, LATE, FULL], report([]).checks);

  expect(groups.map(({ title, findings }) => [title, findings.length])).toEqual([
    ['Stream near a limit', 2],
    ['CONSUMER_008', 1],
  ]);
});

test('marks a thing with its own findings, but not for a remark', () => {
  const all = report([FULL, LATE, NOTE]);

  expect(findingsAbout(all, { kind: 'stream', stream: 'ORDERS' })).toEqual([FULL, LATE]);
  expect(findingsAbout(all, { kind: 'stream', stream: 'OTHER' })).toEqual([]);
  expect(findingsAbout(all, { kind: 'node', node: 'n1' })).toEqual([]);
});

test('finds the name of the thing in the sentence, but not a part of another name', () => {
  const stream = (name: string) => ({ kind: 'stream' as const, stream: name });

  expect(splitCause('ORDERS is full.', stream('ORDERS'))).toEqual(['', 'ORDERS', ' is full.']);
  expect(splitCause('ORDERS_EU is full.', stream('ORDERS'))).toBeNull();
  expect(splitCause('Nobody pulls billing.', { kind: 'consumer', stream: 'ORDERS', consumer: 'billing' })).toEqual([
    'Nobody pulls ',
    'billing',
    '.',
  ]);
});

test('a snoozed finding comes back when its time is over', () => {
  const snooze = { site: null, code: FULL.code, about: FULL.about, cause: FULL.cause, until: 100 };

  expect(splitBySnooze(report([FULL, LATE]), [snooze], 99)).toEqual({ active: [LATE], snoozed: [snooze] });
  expect(splitBySnooze(report([FULL, LATE]), [snooze], 100)).toEqual({ active: [FULL, LATE], snoozed: [] });
  expect(splitBySnooze(report([FULL]), [{ ...snooze, until: null }], 1e15).active).toEqual([]);
});

test('tomorrow morning is at eight, also at the end of a month', () => {
  const evening = new Date(2026, 11, 31, 23, 30).getTime();

  expect(new Date(nextMorning(evening))).toEqual(new Date(2027, 0, 1, 8));
  expect(formatUntil(nextMorning(evening), evening)).toBe('until 2027-01-01 08:00');
  expect(formatUntil(new Date(2026, 11, 31, 23, 45).getTime(), evening)).toBe('until 23:45');
  expect(formatUntil(null, evening)).toBe('always');
});
