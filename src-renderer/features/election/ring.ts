import type { NodeName } from '#broker/cluster/lab/model/node.ts';

export interface Point {
  x: number;
  y: number;
}

/** The size of the drawing in its own coordinate units. */
export const RING = { width: 760, height: 346 };
export const BOX = { width: 184, height: 92 };
/** The gap between a box and the end of an arrow. */
const GAP = 8;

/** The centres of the members' boxes, as in the topology view: the first at the top, the second at the left. */
export function placeRing(nodes: readonly NodeName[]): Map<NodeName, Point> {
  const [rx, ry] = nodes.length <= 3 ? [320, 152] : [290, 128];
  const top = BOX.height / 2 + 12;
  return new Map(
    nodes.map((node, i) => {
      const angle = -Math.PI / 2 - (2 * Math.PI * i) / nodes.length;
      return [node, { x: RING.width / 2 + rx * Math.cos(angle), y: top + ry + ry * Math.sin(angle) }];
    }),
  );
}

/** The path of a message from the edge of one box to that of another. */
export function segmentBetween(from: Point, to: Point): { from: Point; to: Point } {
  return { from: edge(from, to), to: edge(to, from) };
}

function edge(point: Point, towards: Point): Point {
  const [dx, dy] = [towards.x - point.x, towards.y - point.y];
  const share = Math.min(
    (BOX.width / 2 + GAP) / Math.max(Math.abs(dx), 0.001),
    (BOX.height / 2 + GAP) / Math.max(Math.abs(dy), 0.001),
  );
  return { x: point.x + dx * share, y: point.y + dy * share };
}
