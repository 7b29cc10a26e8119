import { LABEL_HEIGHT, overlap, type Box, type LinkLine, type Point } from './boxes.ts';

type Line = Omit<LinkLine, 'label'>;

/** The width of a label with text, and of one with only an icon. */
const WIDTHS = [110, 32];
/**
 * The minimum distances between a label and other lines, tried from largest to smallest. The distance makes clear which
 * line the label belongs to.
 */
const CLEARANCES = [28, 16, 0];
/** The positions to try, as fractions of a line's length: the middle first, then further and further from it. */
const SHARES = Array.from({ length: 45 }, (_, i) => 0.5 + (i % 2 === 0 ? 1 : -1) * Math.ceil(i / 2) * 0.02);

/**
 * Puts each line's label as near to the middle of the line as possible, without covering a box in `taken` or another
 * label. The labels of short lines are placed first, because they have the fewest possible positions.
 */
export function placeLabels(lines: readonly Line[], taken: readonly Box[]): LinkLine[] {
  const boxes = [...taken];
  const labels = new Map<Line, Point>();
  for (const line of lines.toSorted((a, b) => lengthOf(a) - lengthOf(b))) {
    const others = lines.filter((other) => other !== line);
    const candidates = WIDTHS.flatMap((width) =>
      CLEARANCES.flatMap((clearance) => SHARES.map((share) => ({ at: pointOn(line, share), width, clearance }))),
    );
    const { at, width } = candidates.find(
      (candidate) =>
        boxes.every((box) => !overlap(box, boxAround(candidate.at, candidate.width))) &&
        others.every((other) => distance(candidate.at, other) >= candidate.clearance),
    ) ?? { at: pointOn(line, 0.5), width: 0 };
    labels.set(line, at);
    boxes.push(boxAround(at, width));
  }
  return lines.map((line) => ({ ...line, label: labels.get(line) ?? line.from }));
}

function boxAround({ x, y }: Point, width: number): Box {
  return { x: x - width / 2 - 1, y: y - LABEL_HEIGHT / 2 - 1, width: width + 2, height: LABEL_HEIGHT + 2 };
}

function lengthOf({ from, to }: Line): number {
  return Math.hypot(to.x - from.x, to.y - from.y);
}

/**
 * Returns the point at a fraction of the line. It measures from the upper end, so that the labels of two mirrored lines
 * are mirrored too.
 */
function pointOn(line: Line, share: number): Point {
  const [from, to] = line.from.y <= line.to.y ? [line.from, line.to] : [line.to, line.from];
  return { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) };
}

/** The distance from a point to the nearest point of a line. */
function distance(point: Point, line: Line): number {
  const { from, to } = line;
  const along = ((point.x - from.x) * (to.x - from.x) + (point.y - from.y) * (to.y - from.y)) / lengthOf(line) ** 2;
  const share = Math.min(1, Math.max(0, along));
  return Math.hypot(from.x + share * (to.x - from.x) - point.x, from.y + share * (to.y - from.y) - point.y);
}
