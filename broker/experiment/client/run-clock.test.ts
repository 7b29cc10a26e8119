import { expect, test, vi } from 'vitest';
import { runClock } from './run-clock.ts';

test('a run begins at 0 although the computer has slept since the process began', () => {
  const afterSleep = Date.now() + 3_600_000;
  using _ = vi.spyOn(Date, 'now').mockReturnValue(afterSleep);

  expect(Math.abs(runClock(afterSleep)())).toBeLessThan(60_000);
});
