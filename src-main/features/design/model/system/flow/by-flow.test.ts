import { expect, test } from 'vitest';
import { itemsOf, type Box, type Link, type Point } from '../drawing.ts';
import { systemOf } from '../system.ts';
import { company } from '../testing/company.ts';
import { pipeline } from '../testing/pipeline.ts';
import { layOutByFlow } from './by-flow.ts';

const SIZE = { width: 1_000, height: 700 };
const DESIGNS = [
  ...Array.from({ length: 20 }, (_, seed) => pipeline(5 + ((seed * 7) % 26), seed + 1)),
  company(10),
  company(60),
];

/** The straight parts of a path. */
function segmentsOf({ path }: Link): Box[] {
  return path.split('M').flatMap((part) => {
    const points = [...part.matchAll(/(-?[\d.]+) (-?[\d.]+)/g)].map(([, x, y]): Point => ({
      x: Number(x),
      y: Number(y),
    }));
    return points.slice(1).map((to, at) => {
      const from = points[at] as Point;
      return {
        x: Math.min(from.x, to.x),
        y: Math.min(from.y, to.y),
        width: Math.abs(to.x - from.x),
        height: Math.abs(to.y - from.y),
      };
    });
  });
}

const overlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

test.each(
  DESIGNS.flatMap((design, at) => (['draw', 'play'] as const).map((purpose) => [at, purpose, design] as const)),
)('design %i to %s has each service once, and no line or card lies on a card', (_, purpose, design) => {
  const system = systemOf(design);

  const drawing = layOutByFlow(system, SIZE, {}, purpose);

  const { cards, links, width, height } = drawing;
  const keys = itemsOf(drawing).map(({ key }) => key);
  expect(new Set(keys).size).toBe(keys.length);
  expect(keys).toEqual(expect.arrayContaining(system.services.map(({ name }) => `service ${name}`)));
  expect(cards.filter((card) => cards.some((other) => other !== card && overlap(card, other)))).toEqual([]);
  const segments = links.flatMap(segmentsOf);
  expect(segments.filter((segment) => segment.width > 0 && segment.height > 0)).toEqual([]);
  expect(cards.filter((card) => segments.some((segment) => overlap(card, segment))).map(({ key }) => key)).toEqual([]);
  expect(
    [...cards, ...segments].filter(
      (box) => box.x < 0 || box.y < 0 || box.x + box.width > width || box.y + box.height > height,
    ),
  ).toEqual([]);
});

test('a reader stands right of the service that causes its input, and a loop leads back', () => {
  const design = pipeline(30);
  const { cards, links } = layOutByFlow(systemOf(design), SIZE);
  const leftOf = (name: string) => cards.find(({ key }) => key === `service ${name}`)?.x ?? NaN;

  for (const { name, handles = [] } of design.services ?? [])
    expect(leftOf(name)).toBeGreaterThan(leftOf(handles[0]?.input.split('.')[0] ?? ''));
  const loops = links.filter((link) => (link.arrow?.x ?? 0) < (segmentsOf(link)[0]?.x ?? 0));
  expect(loops.map(({ from, to }) => [from, to])).toEqual([
    ['output fraud.{id}.done input fraud.{id}.done ledger', 'stream FRAUD'],
  ]);
});

test('a moved card keeps its place and its lines', () => {
  const system = systemOf(pipeline(5));
  const before = layOutByFlow(system, SIZE);

  const after = layOutByFlow(system, SIZE, { 'flow stream CHECKOUT': [50, 90], 'stream CHECKOUT': [1, 1] });

  const card = after.cards.find(({ key }) => key === 'stream CHECKOUT') as Box;
  expect(card.x + card.width / 2).toBeCloseTo(after.width / 2);
  expect(after.links.map(({ key }) => key)).toEqual(before.links.map(({ key }) => key));
  expect(after.links.find(({ to }) => to === 'stream CHECKOUT')?.arrow?.x).toBe(card.x);
});
