import { round, within, type Box, type Bundle, type Card, type Link, type Point } from './drawing.ts';

/** The distance between a card and a line that passes it. */
const CLEARANCE = 16;

/**
 * Something that takes space in a column: a card, or a lane, which is the free strip that lets a core NATS line pass
 * through the column of streams.
 */
export type Node = Box & { key: string };

/** A point where lines attach: a card, or a row of a card. */
export interface End {
  node: Node;
  y: number;
  height: number;
}

export function middleOf({ node, y, height }: End): number {
  return node.y + y + height / 2;
}

/**
 * Computes the SVG path of each line (`Bundle`). Lines that attach to the same card or row lie side by side, sorted by
 * the vertical position of their other ends.
 */
export function linksOf(bundles: readonly Bundle[], ends: ReadonlyMap<string, End>, cards: readonly Card[]): Link[] {
  const endOf = (key: string): End => ends.get(key) as End;
  const portsOf = (side: 'from' | 'to', other: 'from' | 'to'): Map<Bundle, number> => {
    const ports = new Map<Bundle, number>();
    for (const [key, own] of Map.groupBy(bundles, (bundle) => bundle[side])) {
      const all = own.reduce((sum, bundle) => sum + bundle.width + 1, 0);
      const scale = within((endOf(key).height - 10) / all, 0, 1);
      let y = middleOf(endOf(key)) - (all * scale) / 2;
      for (const bundle of own.toSorted((a, b) => middleOf(endOf(a[other])) - middleOf(endOf(b[other])))) {
        ports.set(bundle, round(y + ((bundle.width + 1) * scale) / 2));
        y += (bundle.width + 1) * scale;
      }
    }
    return ports;
  };
  const [starts, stops] = [portsOf('from', 'to'), portsOf('to', 'from')];
  return bundles.map((bundle): Link => {
    const [from, to] = [endOf(bundle.from).node, endOf(bundle.to).node];
    const [y1 = 0, y2 = 0] = [starts.get(bundle), stops.get(bundle)];
    const [x1, x2] = [round(from.x + from.width), round(to.x)];
    if (from.x === to.x) {
      // Both ends are in one column, as for a mapping, a mirror or a source, so draw a curve that loops back to that
      // column.
      const path = `M${x2} ${y1}C${x2 - 30} ${y1} ${x2 - 30} ${y2} ${x2 - 4} ${y2}`;
      const middle = { x: x2 - 23, y: (y1 + y2) / 2 };
      return { ...bundle, path, middle, width: Math.min(2, bundle.width), arrow: { x: x2, y: y2, angle: 0 } };
    }
    const [start, end] = [
      { x: x1, y: y1 },
      { x: x2, y: y2 },
    ];
    const between = cards.filter((card) => card.kind === 'domain' && card.x > x1 && card.x + card.width < x2);
    if (between.length > 0) return { ...bundle, ...past(between, start, end) };
    const path = `M${x1} ${y1}${curve(start, end)}`;
    if ('kind' in to) return { ...bundle, path, middle: { x: (x1 + x2) / 2, y: (y1 + y2) / 2 } };
    return { ...bundle, path: `${path}h${to.width}`, middle: { x: x2 + to.width / 2, y: y2 } };
  });
}

/**
 * Computes the path of a line that crosses the column of subjects without ending there, such as a put into a bucket.
 * The line passes through the gap between two cards that is vertically closest to `end`.
 */
function past(cards: readonly Card[], start: Point, end: Point): Pick<Link, 'path' | 'middle'> {
  const isFree = (y: number): boolean => cards.every((card) => y < card.y || y > card.y + card.height);
  const gaps = [
    end.y,
    ...[CLEARANCE, 1.5].flatMap((by) => cards.flatMap((card) => [card.y - by, card.y + card.height + by])),
  ];
  const cost = (y: number): number =>
    Math.abs(y - end.y) + (isFree(y - CLEARANCE / 2) && isFree(y + CLEARANCE / 2) ? 0 : 100);
  const y = gaps.filter(isFree).toSorted((a, b) => cost(a) - cost(b))[0] ?? end.y;
  const left = Math.min(...cards.map((card) => card.x));
  const right = Math.max(...cards.map((card) => card.x + card.width));
  return {
    path: `M${start.x} ${start.y}${curve(start, { x: left, y })}H${right}${curve({ x: right, y }, end)}`,
    middle: { x: (left + right) / 2, y },
  };
}

/** The path command for a curve that leaves `from` and reaches `to` horizontally. */
export function curve(from: Point, to: Point): string {
  const bend = round(Math.max(24, Math.abs(to.x - from.x) / 2));
  return `C${round(from.x + bend)} ${from.y} ${round(to.x - bend)} ${to.y} ${to.x} ${to.y}`;
}
