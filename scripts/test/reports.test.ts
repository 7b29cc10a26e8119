import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatTally, readTally, tallyPlaywright, tallyVitest } from './reports.ts';

const file = (status: string, ...tests: string[]) => ({ status, assertionResults: tests.map((t) => ({ status: t })) });

test('counts the tests of a Vitest report, and a file that does not load as one failure', () => {
  const report = {
    numPassedTests: 2,
    numPendingTests: 1,
    success: false,
    testResults: [file('passed', 'passed', 'pending'), file('failed', 'passed', 'failed'), file('failed')],
  };

  expect(tallyVitest(report)).toEqual({ passed: 2, failed: 2, skipped: 1 });
});

test('counts an error outside the tests as a failure', () => {
  const report = { numPassedTests: 1, numPendingTests: 0, success: false, testResults: [file('passed', 'passed')] };

  expect(tallyVitest(report)).toEqual({ passed: 1, failed: 1, skipped: 0 });
  expect(tallyVitest({ ...report, success: true })).toEqual({ passed: 1, failed: 0, skipped: 0 });
});

test('counts the tests of a Playwright report, and errors outside them', () => {
  const stats = { expected: 5, unexpected: 1, flaky: 1, skipped: 3 };

  expect(tallyPlaywright({ stats, errors: [{ message: 'a spec does not load' }] })).toEqual({
    passed: 6,
    failed: 2,
    skipped: 3,
  });
});

test('says how many tests were skipped, and calls a suite ok only if a test has passed', () => {
  expect(formatTally('cli', { passed: 4, failed: 0, skipped: 0 }, false)).toBe('ok     cli: 4 passed, 0 failed');
  expect(formatTally('cli', { passed: 0, failed: 0, skipped: 4 }, false)).toBe(
    'none   cli: 0 passed, 0 failed, 4 skipped',
  );
  expect(formatTally('cli', null, false)).toBe('FAILED cli: no report');
});

test('returns null for a missing or invalid report', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'jetlab reports '));
  await writeFile(join(dir, 'unit.json'), '{"numPassedTests":');

  expect(readTally('unit', join(dir, 'unit.json'))).toBeNull();
  expect(readTally('e2e', join(dir, 'e2e.json'))).toBeNull();
  await rm(dir, { recursive: true });
});
