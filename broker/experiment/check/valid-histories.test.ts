import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '../../testing/case-count.ts';
import { modelHistory, type ModelPlan } from '../testing/model-history.ts';
import { check } from './check.ts';

const plans: fc.Arbitrary<ModelPlan> = fc.record({
  seed: fc.integer({ min: 0, max: 0xffff_ffff }),
  replicas: fc.constantFrom(1, 3),
  publishers: fc.array(
    fc.record({
      messages: fc.integer({ min: 1, max: 80 }),
      everyMs: fc.integer({ min: 1, max: 60 }),
      window: fc.constantFrom(1, 1, 5, 100),
      ids: fc.constantFrom('own', 'none', 'sometimes-again'),
    }),
    { minLength: 1, maxLength: 3 },
  ),
  duplicateWindowMs: fc.constantFrom(1_300, 2_000, 120_000),
  outage: fc
    .record({ from: fc.integer({ min: 1, max: 1_500 }), lengthMs: fc.integer({ min: 1, max: 3_000 }) })
    .map(({ from, lengthMs }) => ({ from, until: from + lengthMs })),
  lostAnswers: fc.constantFrom(0, 0.02, 0.3),
});

/** Regression cases: plans of simulated runs for which the checker wrongly reported a violation. */
const found: ModelPlan[] = [];

test('reports no violation in generated histories of a correct stream', async () => {
  await fc.assert(
    fc.property(plans, (plan) => {
      const verdict = check(modelHistory(plan));

      const violated = verdict.findings.filter(({ state }) => state === 'violated');
      const unknown = verdict.findings.filter(({ state }) => state === 'unknown').map(({ id }) => id);
      expect(violated).toEqual([]);
      // `recovery` may be unknown: a publisher that sent its last message during the outage never sees acks resume.
      expect(unknown.filter((id) => id !== 'recovery')).toEqual([]);
      expect(verdict.word).toBe(unknown.length === 0 ? 'pass' : 'inconclusive');
      expect(verdict.figures).toMatchObject({ lost: 0, duplicated: 0 });
    }),
    { numRuns: caseCount(3_000), seed: 20_261_121, examples: found.map((plan) => [plan]) },
  );
});
