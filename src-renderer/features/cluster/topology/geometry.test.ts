import { describe, expect, test } from 'vitest';
import { boxesOf } from '../testing/topology-boxes.ts';
import { CARD, LOW_CARD_HEIGHT, overlap } from './boxes.ts';
import { cardHeightFor, layoutTopology, topologyFit } from './geometry.ts';

const NODES = ['n1', 'n2', 'n3'];
const LINKS = [
  { id: 'n1-n2', from: 'n1', to: 'n2' },
  { id: 'n2-n3', from: 'n2', to: 'n3' },
  { id: 'n3-n1', from: 'n3', to: 'n1' },
];

/**
 * Sizes of the topology view: the mockup, the smallest window with the timeline open, a large screen, and 200% zoom.
 */
const SIZES: [string, number, number][] = [
  ['1440x900 with inspector', 1016, 672],
  ['1440x900 without inspector', 1364, 672],
  ['1280x720 with inspector, at its scale', 944, 542],
  ['1280x720 without inspector', 1204, 492],
  ['1024x700', 948, 472],
  ['1024x700, timeline collapsed', 972, 578],
  ['1920x1080', 1496, 852],
  ['2560x1440', 2484, 1212],
  ['200% zoom of 1024x700', 436, 122],
];

const NAMES = ['n7', 'n2', 'n4', 'n9', 'n5'];
const pairsOf = (nodes: string[]) =>
  nodes.flatMap((from, i) => nodes.slice(i + 1).map((to) => ({ id: `${from}-${to}`, from, to })));
const LABS = SIZES.flatMap(([size, width, height]) =>
  [2, 3, 4, 5]
    .map((count) => NAMES.slice(0, count))
    .map((nodes) => ({ size, width, height, nodes, links: pairsOf(nodes) })),
);

describe.each(LABS)('a stage of $size with $nodes.length nodes', ({ width, height, nodes, links }) => {
  const stage = layoutTopology({ width, height }, nodes, links);

  test('draws each link', () => {
    expect(stage.links.map(({ id }) => id)).toEqual(links.map(({ id }) => id));
  });

  test('has room for every part', () => {
    for (const box of boxesOf(stage)) {
      expect(box.x, box.name).toBeGreaterThanOrEqual(0);
      expect(box.y, box.name).toBeGreaterThanOrEqual(0);
      expect(box.x + box.width, box.name).toBeLessThanOrEqual(stage.width);
      expect(box.y + box.height, box.name).toBeLessThanOrEqual(stage.height);
    }
  });

  test('draws no part over another', () => {
    const boxes = boxesOf(stage);
    const pairs = boxes.flatMap((a, i) => boxes.slice(i + 1).map((b) => [a, b] as const));

    const overlapping = pairs.filter(([a, b]) => overlap(a, b)).map(([a, b]) => `${a.name} over ${b.name}`);

    expect(overlapping).toEqual([]);
  });

  test('leaves room for at least four rows of Raft groups', () => {
    expect(stage.raft.height).toBeGreaterThanOrEqual(22 + 24 + 4 * 25);
    expect(stage.raft.width).toBeGreaterThanOrEqual(250);
  });
});

test('places all parts as in the mockup at the size of the mockup', () => {
  const stage = layoutTopology({ width: 1016, height: 672 }, NODES, LINKS);

  const corners = stage.cards.map((c) => [c.x, Math.round(c.y / 10) * 10]);

  expect(corners).toEqual([
    [352, 20],
    [28, 420],
    [676, 420],
  ]);
  expect(stage.raft).toMatchObject({ x: 28, y: 20, width: 296 });
  expect(stage.load).toMatchObject({ x: 692, width: 296 });
  expect(stage.callout).toMatchObject({ x: 387, form: 'full' });
});

test('shows the last election in a strip if the stage is low', () => {
  expect(layoutTopology({ width: 948, height: 472 }, NODES, LINKS).callout.form).toBe('strip');
});

test('cards give up their charts in a stage that is too low for them, and nothing overlaps', () => {
  const size = { width: 944, height: 360 };
  const stage = layoutTopology(size, NODES, LINKS, false, cardHeightFor(size));
  const boxes = boxesOf(stage);

  expect(stage).toMatchObject({ ...size, cards: NODES.map(() => ({ height: LOW_CARD_HEIGHT })) });
  expect(boxes.filter((a) => boxes.some((b) => a !== b && overlap(a, b)))).toEqual([]);
  expect(cardHeightFor({ ...size, height: 468 })).toBe(CARD.height);
});

test('a single node stands at the top and has no links', () => {
  const stage = layoutTopology({ width: 1016, height: 672 }, ['n1'], []);

  expect(stage.cards).toEqual([{ node: 'n1', x: 352, y: 20, ...CARD }]);
  expect(stage.links).toEqual([]);
});

test('draws no link to a node that does not exist', () => {
  expect(layoutTopology({ width: 1016, height: 672 }, ['n1'], LINKS).links).toEqual([]);
});

test('shrinks to fit beside a lesson, but not below the smallest allowed scale', () => {
  const size = { width: 772, height: 520 };
  const fit = topologyFit(size, 0.8);

  expect(layoutTopology({ width: size.width / fit, height: size.height / fit }, NODES, LINKS).width * fit).toBeCloseTo(
    772,
  );
  expect(topologyFit({ width: 1016, height: 672 }, 0.8)).toBe(1);
  expect(topologyFit({ width: 400, height: 300 }, 0.8)).toBe(0.8);
});

test.each([4, 5])('%i nodes need no scrolling at 1280 x 720, with or without the inspector', (count) => {
  const nodes = NAMES.slice(0, count);

  for (const size of [
    { width: 944, height: 542 },
    { width: 1204, height: 492 },
  ])
    expect(layoutTopology(size, nodes, pairsOf(nodes))).toMatchObject(size);
});
