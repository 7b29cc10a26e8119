import { expect, test } from 'vitest';
import { durationsIn } from './durations.ts';

test('a browser spec outside e2e/specs has a path that Playwright finds again', () => {
  const specs = [{ tests: [{ results: [{ duration: 1_500 }] }] }];
  const report = { suites: [{ file: '../controls/controls.spec.ts', specs }] };

  expect(durationsIn('controls', report, '.')).toEqual({ 'e2e/controls/controls.spec.ts': 2 });
});
