import { expect, test } from 'vitest';
import { replica } from './consumer/testing/sample-case.ts';
import { noLeaderFor, states, type Replica } from './replicas.ts';

test.each([
  [{}, 'current'],
  [{ current: false, lag: 12 }, '12 entries behind'],
  [{ current: false, lag: 12, silentMs: 3_000 }, 'not heard for 3 s'],
  [{ current: false, lag: 12, silentMs: null }, 'not heard'],
  [{ silentMs: 3_000 }, 'not heard for 3 s'],
  [{ silentMs: null }, 'not reported as offline'],
  [{ isDown: true }, 'reported as offline'],
  [{ isDown: true, revive: 'start' }, 'down'],
] as [Partial<Replica>, string][])('a replica with %o is “%s”', (facts, state) => {
  expect(states([{ ...replica, node: 'n2', ...facts }])[0]?.value).toBe(state);
});

test.each([
  [null, 'Jetlab sees no leader and no quorum for S'],
  ['start', 'S has no leader and no quorum'],
] as const)('a lost quorum is a fact only if the processes are known to have ended: %s', (revive, text) => {
  const away = ['n2', 'n3'].map((node) => ({ ...replica, node, isDown: true, revive }));

  expect(noLeaderFor('S', [{ ...replica, node: 'n1' }, ...away])).toContain(text);
});
