import { expect, test } from 'vitest';
import { takesLeaderAway } from './takes-leader-away.ts';

// Any recipe will do, because the function under test reads only the links in `resolved`.
const recipe = { kind: 'link.cut', link: { around: { by: 'node', node: 'n1' } } } as const;

test.each([
  { links: ['n1-n2'], holders: ['n1', 'n2', 'n3'], isTaken: false },
  { links: ['n1-n2', 'n1-n3'], holders: ['n1', 'n2', 'n3'], isTaken: true },
  { links: ['n2-n3'], holders: ['n1', 'n2', 'n3'], isTaken: false },
  { links: ['client-n1'], holders: ['n1', 'n2', 'n3'], isTaken: false },
  { links: ['n1-n2'], holders: ['n1', 'n2'], isTaken: true },
  { links: ['n1-n3'], holders: ['n1', 'n2'], isTaken: false },
  { links: ['n1-n2', 'n1-n3'], holders: ['n1', 'n2', 'n3', 'n4', 'n5'], isTaken: false },
  { links: ['n1-n2'], holders: ['n1'], isTaken: false },
  { links: ['n1-n2', 'n1-n3'], holders: ['n1'], isTaken: true },
])('a cut of $links takes n1 away as the leader of $holders: $isTaken', ({ links, holders, isTaken }) => {
  expect(takesLeaderAway({ recipe, resolved: links, nodes: [] }, 'n1', holders)).toBe(isTaken);
});
