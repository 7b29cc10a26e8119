import { expect, test } from 'vitest';
import { whyOtherRun } from './other-run.ts';

const RUN = { name: 'a', at: 0, tookMs: 1, steps: [], isMet: true };
const PRESENT = { version: 'one', environment: null };

test('a run is a result only of the text, the environment and the variables that it sent', () => {
  expect(whyOtherRun({ ...RUN, version: 'one' }, PRESENT)).toBeNull();
  expect(whyOtherRun({ ...RUN, version: 'two' }, PRESENT)).toContain('another text');
  expect(whyOtherRun({ ...RUN, version: 'one', environment: 'test' }, PRESENT)).toContain('the environment test');
  expect(whyOtherRun({ ...RUN, version: 'one', typedVariables: ['id'] }, PRESENT)).toContain('id from --var');
  expect(whyOtherRun(RUN, PRESENT)).toContain('does not know');
});
