import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { NAMED_SHAPES, sitesOf } from '../../lab/model/lab-shape.ts';
import { BLOCK_COUNT, BLOCK_STEP, portBlock, portsOf, ringLinks } from './port-block.ts';

const three = ['n1', 'n2', 'n3'];

test('the default block uses the usual NATS ports', () => {
  const block = portBlock(4222, three);

  expect(block.nodes['n1']).toEqual({ client: 4222, directClient: 5222, route: 6222, monitor: 8222 });
  expect(block.nodes['n3']).toEqual({ client: 4224, directClient: 5224, route: 6224, monitor: 8224 });
  expect(block.links).toEqual({ 'n1-n2': 7222, 'n2-n3': 7223, 'n3-n1': 7224 });
});

test('links each node to the next one, so that three nodes have one link per pair', () => {
  expect(ringLinks(three).map((l) => l.id)).toEqual(['n1-n2', 'n2-n3', 'n3-n1']);
  expect(ringLinks(['n1'])).toEqual([]);
  expect(portBlock(4222, ['n1']).links).toEqual({});
});

test('five nodes have one link per pair too', () => {
  const links = ringLinks(['n1', 'n2', 'n3', 'n4', 'n5']);

  const pairs = links.map(({ from, to }) => [from, to].sort().join('-'));
  expect(new Set(pairs).size).toBe(10);
  expect(links).toHaveLength(10);
});

test('two regions with three edges fit between two neighbouring blocks', () => {
  const sites = sitesOf({ ...NAMED_SHAPES.regions, edges: ['shop', 'truck', 'ship'] });
  const names = sites.flatMap(({ nodes }) => nodes);
  const blocks = [4222, 4222 + BLOCK_STEP].map((base) => portBlock(base, names, sites));

  expect(blocks[0]?.links).toMatchObject({ 'n1-n4': 10_222, 'n3-n6': 10_230, 'n4-n1': 13_222, 'n9-n3': 12_230 });
  const ports = blocks.flatMap((block) => portsOf(block));
  expect(new Set(ports).size).toBe(ports.length);
});

test('no port occurs twice in one block or in two blocks of a series', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1024, max: 55_000 }),
      fc.integer({ min: 1, max: 9 }),
      fc.integer({ min: 0, max: BLOCK_COUNT - 1 }),
      fc.integer({ min: 0, max: BLOCK_COUNT - 1 }),
      (from, nodes, i, j) => {
        const names = Array.from({ length: nodes }, (_, n) => `n${n + 1}`);
        const bases = [...new Set([i, j])].map((k) => from + k * BLOCK_STEP);
        const ports = bases.flatMap((base) => portsOf(portBlock(base, names)));

        expect(new Set(ports).size).toBe(ports.length);
      },
    ),
  );
});
