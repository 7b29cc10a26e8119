import { describe, expect, test } from 'vitest';
import { NAMED_SHAPES, sitesOf, type JoinedShape } from '#broker/cluster/lab/model/lab-shape.ts';
import { routeLinksOf } from '#broker/cluster/ports/model/port-block.ts';
import { boxesOf } from '../testing/topology-boxes.ts';
import { overlap } from './boxes.ts';
import { layoutSites } from './layout-sites.ts';

const SHAPES: [string, JoinedShape][] = [
  ['two regions', NAMED_SHAPES.regions],
  ['a region and an edge', NAMED_SHAPES.edge],
  ['two regions and two edges', { ...NAMED_SHAPES.regions, edges: ['shop', 'truck'] }],
  [
    'regions of one node',
    {
      regions: [
        { name: 'east', nodes: 1 },
        { name: 'west', nodes: 1 },
      ],
      edges: [],
    },
  ],
];

describe.each(SHAPES)('%s', (_, shape) => {
  const sites = sitesOf(shape);
  const [first, ...others] = sites;
  const joins = others.map(({ name }) => ({ id: `${name}-${first?.name}`, from: name, to: first?.name ?? '' }));
  const links = routeLinksOf(sites);

  test.each([
    [1016, 672],
    [948, 472],
    [2484, 1212],
  ])('have room at %d × %d', (width, height) => {
    const stage = layoutSites({ width, height }, sites, links, joins);
    const boxes = boxesOf(stage);

    expect(stage.links.map(({ id }) => id)).toEqual([...links, ...joins].map(({ id }) => id));
    expect(boxes.filter((box) => box.y + box.height > stage.height || box.x + box.width > stage.width)).toEqual([]);
    const pairs = boxes.flatMap((a, i) => boxes.slice(i + 1).map((b) => [a, b] as const));
    expect(pairs.filter(([a, b]) => overlap(a, b)).map(([a, b]) => `${a.name} over ${b.name}`)).toEqual([]);
  });
});
