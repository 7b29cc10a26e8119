import { expect, test } from 'vitest';
import { StepWaits } from './step-waits.ts';

test('a met expectation is watched for as long as another one waits', async () => {
  const waits = new StepWaits().within(60_000);
  let looks = 0;

  const [, held] = await Promise.all([
    waits.until(
      async () => looks,
      (count) => count >= 20,
    ),
    waits.holding(
      async () => (looks += 1),
      () => false,
    ),
  ]);

  expect(held).toBeGreaterThanOrEqual(20);
});

test('a short wait does not shorten the watch of a met expectation', async () => {
  const startedAt = performance.now();

  await new StepWaits().within(0).holding(
    async () => null,
    () => false,
  );

  expect(performance.now() - startedAt).toBeGreaterThanOrEqual(500);
});
