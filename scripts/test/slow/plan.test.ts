import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  BUDGET_SECONDS,
  estimateSeconds,
  MAX_FILE_SECONDS,
  planRun,
  subjectOf,
  testsOfRound,
  type SlowFile,
} from './plan.ts';

const slowFiles = fc
  .array(
    fc.tuple(
      fc.constantFrom('cli', 'long', 'e2e-extended'),
      fc.constantFrom('kv', 'stream', 'play'),
      fc.integer({ min: 1, max: 300 }),
    ),
    { minLength: 1, maxLength: 40, size: 'max' },
  )
  .map((rows) =>
    rows.map(([suite, feature, seconds], i): SlowFile => {
      return { suite, path: `src-main/features/${feature}/${i}.test.ts`, seconds, workers: 3 };
    }),
  );

test('consecutive turns run every file, from any turn on', async () => {
  await fc.assert(
    fc.property(slowFiles, fc.nat(), (all, first) => {
      const turns = Array.from({ length: planRun(all, [], first).shares }, (_, i) => planRun(all, [], first + i));

      expect(turns.flatMap(({ files }) => files.map(({ path }) => path)).toSorted()).toEqual(
        all.map(({ path }) => path).toSorted(),
      );
    }),
  );
});

test('a file of a changed feature runs, or is named because it would exceed the time', async () => {
  await fc.assert(
    fc.property(slowFiles, fc.nat(), (all, turn) => {
      const { files, postponed } = planRun(all, ['src-renderer/features/kv/KeyList.tsx'], turn);

      expect(estimateSeconds(files)).toBeLessThanOrEqual(BUDGET_SECONDS.run);
      expect(new Set(postponed)).toEqual(
        new Set(all.filter((file) => file.path.includes('/kv/') && !files.includes(file))),
      );
      for (const file of postponed) expect(estimateSeconds([...files, file])).toBeGreaterThan(BUDGET_SECONDS.run);
    }),
  );
});

test('consecutive rounds run every test of a long file, and each round fits a share', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 60 }), fc.nat(300), fc.nat(), (count, secondsEach, first) => {
      const tests = Array.from({ length: count }, (_, i) => i);
      const rounds = tests.map((i) => testsOfRound(tests, count * secondsEach, first + i));

      expect(new Set(rounds.flat())).toEqual(new Set(tests));
      for (const { length } of rounds) expect((length - 1) * secondsEach).toBeLessThanOrEqual(MAX_FILE_SECONDS);
      if (count * secondsEach <= MAX_FILE_SECONDS) expect(rounds[0]).toEqual(tests);
    }),
  );
});

test.each([
  ['broker/cluster/fault/model/recipe.ts', 'fault'],
  ['broker/fault/faults/cut.ts', 'fault'],
  ['e2e/specs/fault/partition.spec.ts', 'fault'],
  ['src-main/core/version-1.server.test.ts', 'core'],
  ['docs/faults.md', 'docs'],
])('%s belongs to %s', (path, subject) => {
  expect(subjectOf(path)).toBe(subject);
});
