import { expect, test } from 'vitest';
import { FaultRecipe } from '#broker/cluster/fault/model/fault.ts';
import { commonNode, hitOf, hitsClientLink } from './fault-hits.ts';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];

test.each([
  ['n1', ['n1-n4', 'n1-n5']],
  ['n4', ['n1-n4']],
  ['n2', undefined],
])('of a stream on n1, n4 and n5, the isolation of %s hits these links of its leader n1: %j', (node, links) => {
  const recipe = FaultRecipe.parse({ kind: 'split', groups: [[{ by: 'node', node }]] });
  const resolved = NODES.filter((other) => other !== node).map((other) => [node, other].toSorted().join('-'));

  const hit = hitOf([{ recipe, nodes: NODES, resolved }], { name: 'S', leader: 'n1' }, ['n1', 'n4', 'n5']);

  expect([hit.isHit, hit.links]).toEqual([links !== undefined, links]);
});

test('the leaders go to a node that all streams have', () => {
  const streams = [
    { name: 'A', leader: 'n1', replicas: ['n1', 'n2', 'n3'] },
    { name: 'B', leader: 'n5', replicas: ['n3', 'n4', 'n5'] },
  ];

  expect(commonNode(streams, [], null)).toBe('n3');
  expect(commonNode(streams, [], 'n2')).toBe('n2');
  expect(commonNode(streams, [], 'n9')).toBe('n3');
});

test('a fault of a client link hits that link, and no leader', () => {
  const recipe = FaultRecipe.parse({ kind: 'link.cut', link: { client: { by: 'node', node: 'n1' } } });
  const faults = [{ recipe, nodes: ['n1'], resolved: ['client-n1'] }];

  expect(NODES.filter((node) => hitsClientLink(faults, node))).toEqual(['n1']);
  expect(hitOf(faults, { name: 'S', leader: 'n1' }, NODES).isHit).toBe(false);
});
