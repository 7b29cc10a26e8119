import { expect, test } from 'vitest';
import { fittedStream, type LabShape } from './lab-shape.ts';

const regions = (...names: string[]): LabShape => ({ regions: names.map((name) => ({ name, nodes: 3 })), edges: [] });
const EAST_WEST = regions('east', 'west');
const LONE_WEST: LabShape = {
  regions: [
    { name: 'east', nodes: 3 },
    { name: 'west', nodes: 1 },
  ],
  edges: [],
};

test.each([
  ['of the first region needs no placement', 'n2', EAST_WEST, regions('rome', 'oslo'), { num_replicas: 3 }],
  ['stays in the second region', 'n5', EAST_WEST, regions('rome', 'oslo'), inRegion('oslo', 3)],
  ['stays in the region of the same name', 'n2', EAST_WEST, regions('west', 'east'), inRegion('east', 3)],
  ['gets as many replicas as its region has nodes', 'n5', EAST_WEST, LONE_WEST, inRegion('west', 1)],
  ['moves to the only region', 'n5', EAST_WEST, 5 as const, { num_replicas: 3 }],
  ['of a single node gets three replicas', 'n1', 1 as const, EAST_WEST, { num_replicas: 3 }],
])('a stream %s', (_, holder, from, to, wanted) => {
  expect(fittedStream({ num_replicas: 3 }, [holder], from, to)).toEqual(wanted);
});

function inRegion(cluster: string, num_replicas: number) {
  return { placement: { cluster, tags: [] }, num_replicas };
}

test('a placement keeps the nodes that the new lab has', () => {
  const placement = { cluster: 'east', tags: ['node:n1', 'node:n7'] };
  expect(fittedStream({ placement, num_replicas: 1 }, ['n1'], EAST_WEST, 3).placement?.tags).toEqual(['node:n1']);
});
