import type { Point } from './topology/boxes.ts';

/** How a link is drawn: `whole` and `dotted` are one line, `cut` has a gap with end stops, `wave` is a delayed link. */
export type LinkShape = 'whole' | 'dotted' | 'cut' | 'wave';

/** SVG path data for a straight line. */
export function linePath(from: Point, to: Point): string {
  return `M${at(from)} L${at(to)}`;
}

/**
 * SVG path data for a cut link: the two halves of the line (`ends`), and a short crossbar on each side of the gap
 * between them (`stops`). The gap is `gap` px long, and centred on `middle`.
 */
export function cutPath(from: Point, to: Point, middle: Point, gap: number): { ends: string; stops: string } {
  const unit = direction(from, to);
  const before = along(middle, unit, -gap / 2);
  const after = along(middle, unit, gap / 2);
  const across = { x: -unit.y, y: unit.x };
  const stop = (p: Point) => linePath(along(p, across, -7), along(p, across, 7));
  return { ends: `${linePath(from, before)} ${linePath(after, to)}`, stops: `${stop(before)} ${stop(after)}` };
}

/** SVG path data for the wavy line of a delayed link. Each half wave is about 14 px long and 10 px high. */
export function wavePath(from: Point, to: Point): string {
  const unit = direction(from, to);
  const across = { x: -unit.y, y: unit.x };
  const halves = Math.max(1, Math.round(distance(from, to) / 14));
  const step = distance(from, to) / halves;
  const parts = [`M${at(from)}`];
  for (let i = 0; i < halves; i += 1) {
    const crest = along(along(from, unit, (i + 0.5) * step), across, i % 2 === 0 ? 10 : -10);
    parts.push(`Q${at(crest)} ${at(along(from, unit, (i + 1) * step))}`);
  }
  return parts.join(' ');
}

function direction(from: Point, to: Point): Point {
  const d = distance(from, to) || 1;
  return { x: (to.x - from.x) / d, y: (to.y - from.y) / d };
}

function distance(from: Point, to: Point): number {
  return Math.hypot(to.x - from.x, to.y - from.y);
}

function along(p: Point, unit: Point, by: number): Point {
  return { x: p.x + unit.x * by, y: p.y + unit.y * by };
}

function at(p: Point): string {
  return `${Math.round(p.x * 10) / 10} ${Math.round(p.y * 10) / 10}`;
}
