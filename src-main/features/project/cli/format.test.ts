import { expect, test } from 'vitest';
import type { Style } from '#cli/format/style.ts';
import { unchecked } from '../model/request/outcome.ts';
import type { ExperimentEnd } from './during.ts';
import { describeExperiment, outcomeLines, totalLine } from './format.ts';

test('both counts of a long run have their thousands marked', () => {
  const sent = { file: 'a.yaml', outcome: { name: 'a', at: 0, tookMs: 1, steps: [], isMet: false } };
  const all = Array.from({ length: 1_190 }, () => sent);

  expect(totalLine(all, { bad: (text: string) => text } as Style)).toContain('1,190 of 1,190 requests');
});

test('a request that was not checked is not ok', () => {
  const step = { name: 'a', subject: 'a', result: null, answer: null, checks: [unchecked('Whether', 'no ack')] };
  const outcome = { name: 'a', at: 0, tookMs: 1, steps: [step], isMet: true };
  const plain = (text: string) => text;
  const style = { good: plain, late: plain, strong: plain, faint: plain } as Style;

  expect(outcomeLines({ file: 'a.yaml', outcome }, style)[0]).toMatch(/^(?:not|partly) checked a/);
});

test('an experiment says that it was interrupted, and why it is invalid', () => {
  const findings = [{ state: 'violated', kind: 'validity', named: ['n2 killed'] }];
  const verdict = { word: 'invalid', because: 'A fault has no proof.' };
  const steps = [{ state: 'failed', title: 'Kill', evidence: 'No leader.' }];
  const end = {
    name: 'a',
    verdict,
    steps,
    findings,
    failure: null,
    isInterrupted: true,
    faults: ['n2 killed'],
  } as ExperimentEnd;

  expect(describeExperiment(end).join('\n')).toMatch(
    /was interrupted.*: invalid.*\n +Kill: failed. No leader.\n +n2 killed/,
  );
});
