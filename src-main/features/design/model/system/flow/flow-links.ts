import { round, shortened, type Link, type Point } from '../drawing.ts';
import type { Edge, Port } from './flow-graph.ts';

const CORNER = 8;
/** A line ends at the base of its arrowhead. */
export const ARROW = 8;
/** A line stays this far from a card that it passes. */
const CLEARANCE = 20;
/** A vertical part of this length has space for a rate. */
const LABELLED = 48;

/** The height at which lines meet a port. */
export function levelOf({ card, row }: Port): number {
  return card.y + Math.round(row ? row.y + (row.height - row.reserved) / 2 : card.head.height / 2);
}

/**
 * The link that leaves its rows to the right, and enters its rows from the left.
 *
 * @param turns the x of each vertical part, with the height at which the line goes on. The last height is not used
 * @param ratePlace where its rate stands. If the vertical part is too short for it, it stands at the start
 */
export function linkThrough(edge: Edge, turns: readonly Point[], ratePlace: 'vertical' | 'start' | 'end'): Link {
  const { starts, ends, carries: _carries, ...link } = edge;
  const [start, end] = [exitOf(starts[0]), entryOf(ends[0])];
  const corners = turns.flatMap(({ x, y }, at) => [
    { x, y: turns[at - 1]?.y ?? start.y },
    { x, y: at === turns.length - 1 ? end.y : y },
  ]);
  const [first = start, second = start, last = end, beforeLast = end] = [
    corners[0],
    corners[1],
    corners.at(-1),
    corners.at(-2),
  ];
  const after = corners[2] ?? end;
  const from = (point: Point): Point => ({ ...point, x: point.x + (edge.isRequest ? ARROW : 0) });
  const to = (point: Point): Point => ({ ...point, x: point.x - ARROW });
  const paths = [
    [from(start), ...corners, to(end)],
    ...starts
      .slice(1)
      .map(exitOf)
      .map((own) => [
        from(own),
        { x: first.x, y: own.y },
        second,
        { x: second.x + Math.sign(after.x - second.x) * CORNER * 2, y: second.y },
      ]),
    ...ends
      .slice(1)
      .map(entryOf)
      .map((own) => [
        Math.abs(own.y - beforeLast.y) < CORNER ? beforeLast : { x: last.x - CORNER * 2, y: beforeLast.y },
        beforeLast,
        { x: last.x, y: own.y },
        to(own),
      ]),
  ];
  const hasSpace = ratePlace === 'vertical' && Math.abs(second.y - first.y) >= LABELLED;
  const middle = hasSpace
    ? { x: first.x, y: (first.y + second.y) / 2 }
    : ratePlace === 'end'
      ? { x: end.x - 27, y: end.y - 11 }
      : { x: start.x + 24, y: start.y - 11 };
  return {
    ...link,
    path: paths.map(pathOf).join(''),
    middle,
    arrow: { ...end, angle: 0 },
    moreArrows: ends.slice(1).map(entryOf),
    replyArrows: edge.isRequest ? starts.map(exitOf) : [],
  };
}

/** The link from a service to the card above or below it, along a vertical line at `x`. */
export function linkWithin(edge: Edge, x: number): Link {
  const {
    starts,
    ends: [{ card }],
    carries,
    ...link
  } = edge;
  const { card: own } = starts[0];
  const isUp = card.y < own.y;
  const [tip, from] = isUp ? [card.y + card.height, own.y] : [card.y, own.y + own.height];
  const end = { x, y: tip + (isUp ? ARROW : -ARROW) };
  const paths =
    x < own.x + own.width
      ? [[{ x, y: from }, end]]
      : starts
          .map(exitOf)
          .map((start) => [{ ...start, x: start.x + (edge.isRequest ? ARROW : 0) }, { x, y: start.y }, end]);
  const y = Math.round((tip + from) / 2) + (isUp ? 2 : -4);
  const text = shortened(carries, card.width, 11, 'data');
  return {
    ...link,
    path: paths.map(pathOf).join(''),
    middle: { x, y: text === '' ? y : y + 8 },
    ...(text !== '' && { label: { text, x, y: y - 8 } }),
    arrow: { x, y: tip, angle: ((isUp ? -1 : 1) * Math.PI) / 2 },
    replyArrows: edge.isRequest ? starts.map(exitOf) : [],
  };
}

/** The link between two cards of which the user has moved one. It does not avoid other cards. */
export function linkDirect(edge: Edge): Link {
  const [[from], [to]] = [edge.starts, edge.ends];
  const [start, end] = [exitOf(from), entryOf(to)];
  if (end.x - start.x >= 2 * CLEARANCE)
    return linkThrough(edge, [{ x: Math.round((start.x + end.x) / 2), y: end.y }], 'vertical');
  const [upper, lower] = from.card.y < to.card.y ? [from.card, to.card] : [to.card, from.card];
  const gap = lower.y - upper.y - upper.height;
  const y =
    gap >= CLEARANCE
      ? Math.round(lower.y - gap / 2)
      : Math.max(upper.y + upper.height, lower.y + lower.height) + CLEARANCE;
  return linkThrough(
    edge,
    [
      { x: start.x + CLEARANCE, y },
      { x: end.x - CLEARANCE, y: end.y },
    ],
    'vertical',
  );
}

function exitOf(port: Port): Point {
  return { x: port.card.x + port.card.width, y: levelOf(port) };
}

function entryOf(port: Port): Point {
  return { x: port.card.x, y: levelOf(port) };
}

/** A path through points that lie level with or above each other, with round corners. */
function pathOf(all: readonly Point[]): string {
  const points = all.filter((point, at) => point.x !== all[at - 1]?.x || point.y !== all[at - 1]?.y);
  const text = ({ x, y }: Point): string => `${round(x)} ${round(y)}`;
  return points
    .map((point, at) => {
      const [before, after] = [points[at - 1], points[at + 1]];
      if (before === undefined || after === undefined) return `${before ? 'L' : 'M'}${text(point)}`;
      const lengthTo = (other: Point): number => Math.hypot(other.x - point.x, other.y - point.y);
      const radius = Math.min(CORNER, lengthTo(before) / 2, lengthTo(after) / 2);
      const towards = (other: Point): string =>
        text({
          x: point.x + ((other.x - point.x) * radius) / lengthTo(other),
          y: point.y + ((other.y - point.y) * radius) / lengthTo(other),
        });
      return `L${towards(before)}Q${text(point)} ${towards(after)}`;
    })
    .join('');
}
