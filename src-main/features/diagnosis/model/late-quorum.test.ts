import { expect, test } from 'vitest';
import { lateQuorum } from './late-quorum.ts';

test.each([
  [[500, 4_000], false],
  [[500, 60_000], false],
  [[4_000, 4_000], true],
  [[4_000, 60_000], true],
  [[60_000, 60_000], false],
])('two followers that are silent for %j ms leave the quorum in doubt: %s', (times, isInDoubt) => {
  const followers = times.map((silentMs, at) => ({
    node: `n${at}`,
    current: true,
    isDown: false,
    revive: null,
    lag: 0,
    silentMs,
  }));

  expect(lateQuorum('ORDERS', followers, 3) !== null).toBe(isInDoubt);
});
