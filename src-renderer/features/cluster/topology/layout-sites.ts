import type { LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import { CARD, LABEL_HEIGHT, TUCK, type Box, type LinkLine, type SiteFrame, type TopologyGeometry } from './boxes.ts';

/** The gap between two rows, which leaves space for the label of a link. */
const ROW_GAP = 40;
/**
 * In a site of three nodes, the middle card is shifted outwards by this distance. That leaves space for the link
 * between the first and the third node.
 */
const SHIFT = 116;
/**
 * In a site of three nodes, the horizontal distance from the edge of the first and third card to the link between them.
 * It centres that link in the space beside the shifted middle card.
 */
const BESIDE = 60;
const FRAME = { head: 30, pad: 12, gap: 16 };
/**
 * The width between the frames of the sites, which holds the Raft table, the load panel and the label of the line
 * between the sites. It shrinks in a small window.
 */
const MIDDLE = { usual: 312, least: 252 };
const CALLOUT = { width: 240, height: 52 };
const PROGRESS = 50;
const LEGEND_HEIGHT = 44;

interface Ends {
  id: string;
  from: string;
  to: string;
}

/** Returns the scale at which all sites fit into the topology view: at most 1, and at least 0.72 to stay readable. */
export function sitesFit(size: { width: number; height: number }, sites: readonly LabSite[]): number {
  const minSize = leastSizeOf(sites, 16, MIDDLE.usual);
  return Math.max(0.72, Math.min(1, size.width / minSize.width, size.height / minSize.height));
}

/** The minimum size of a topology view with these sites and this gap between them. */
function leastSizeOf(sites: readonly LabSite[], pad: number, middle: number): { width: number; height: number } {
  const [first, ...others] = sites;
  const right = Math.max(...others.map(widthOf));
  const stacked = others.reduce((sum, site) => sum + heightOf(site), 0) + (others.length - 1) * FRAME.gap;
  return {
    width: (first ? widthOf(first) : 0) + middle + right + 2 * pad,
    height: Math.max(first ? heightOf(first) : 0, stacked) + pad + LEGEND_HEIGHT,
  };
}

/**
 * Lays out several sites: the first region at the left, the others below each other at the right. The line for the
 * connections between two sites (a join) runs horizontally from frame to frame.
 *
 *     ┌ east ───┐  raft groups  ┌ west ───┐
 *     │    n1   │               │   n4    │
 *     │  n2     │ ──── join ─── │     n5  │
 *     │    n3   │    callout    │   n6    │
 *     └─────────┘ publish load  └─────────┘
 */
export function layoutSites(
  size: { width: number; height: number },
  sites: readonly LabSite[],
  links: readonly Ends[],
  joins: readonly Ends[],
): TopologyGeometry {
  const pad = 16;
  const minSize = leastSizeOf(sites, pad, MIDDLE.least);
  const [width, height] = [Math.max(size.width, minSize.width), Math.max(size.height, minSize.height)];
  const bottom = height - LEGEND_HEIGHT;
  const [first, ...others] = sites;
  const frames: SiteFrame[] = [];
  if (first) frames.push({ site: first, x: pad, y: pad, width: widthOf(first), height: bottom - pad });
  const free = bottom - pad - others.reduce((sum, site) => sum + heightOf(site), 0);
  const gap = others.length > 1 ? free / (others.length - 1) : 0;
  let y = others.length > 1 ? pad : pad + free / 2;
  for (const site of others) {
    frames.push({ site, x: width - pad - widthOf(site), y, width: widthOf(site), height: heightOf(site) });
    y += heightOf(site) + gap;
  }
  const cards = frames.flatMap((frame, at) => cardsIn(frame, at === 0 ? -1 : 1));
  const inner = {
    left: frames[0] ? frames[0].x + frames[0].width : pad,
    right: Math.min(...frames.slice(1).map((f) => f.x)),
  };
  const lines = joins.flatMap((join) => drawJoin(join, frames, inner));
  const levels = lines.map(({ label }) => label.y);
  const spaces = spacesBetween(pad, bottom, levels);
  const middle = { x: inner.left + 14, width: inner.right - inner.left - 28 };
  const centre = middle.x + middle.width / 2;
  const [raft = { y: pad, height: 150 }, load = raft] = spaces;
  const callout = Math.min(CALLOUT.width, middle.width);
  const calloutY = (levels[0] ?? pad) + LABEL_HEIGHT;
  return {
    width,
    height,
    cards,
    links: [...links.flatMap((link) => drawRoute(link, cards, frames)), ...lines],
    sites: frames,
    raft: { ...middle, ...raft },
    load: { ...middle, ...load },
    callout: { x: centre - callout / 2, y: calloutY, width: callout, height: CALLOUT.height, form: 'strip' },
    progress: {
      x: centre - callout / 2,
      y: calloutY - 1.5 * LABEL_HEIGHT - PROGRESS - 4,
      width: callout,
      height: PROGRESS,
    },
  };
}

function widthOf({ nodes }: LabSite): number {
  return CARD.width + (nodes.length > 1 ? SHIFT : 0) + 2 * FRAME.pad;
}

function heightOf({ nodes }: LabSite): number {
  return nodes.length * CARD.height + (nodes.length - 1) * ROW_GAP + FRAME.head + FRAME.pad;
}

/**
 * Places the cards of a site's nodes in its frame.
 *
 * @param side the side to which the middle node is shifted: -1 for left, 1 for right
 */
function cardsIn({ site, ...frame }: SiteFrame, side: -1 | 1): TopologyGeometry['cards'] {
  const { nodes } = site;
  const free = frame.height - FRAME.head - FRAME.pad - nodes.length * CARD.height;
  const gap = nodes.length > 1 ? free / (nodes.length - 1) : 0;
  return nodes.map((node, row) => {
    const isOut = (row === 1) === (side === 1);
    return {
      node,
      x: frame.x + FRAME.pad + (nodes.length > 1 && isOut ? SHIFT : 0),
      y: frame.y + FRAME.head + (nodes.length > 1 ? row * (CARD.height + gap) : free / 2),
      ...CARD,
    };
  });
}

function drawRoute(link: Ends, cards: TopologyGeometry['cards'], frames: readonly SiteFrame[]): LinkLine[] {
  const [a, b] = [link.from, link.to]
    .flatMap((name) => cards.find(({ node }) => node === name) ?? [])
    .toSorted((box, other) => box.y - other.y);
  const frame = frames.find(({ site }) => site.nodes.includes(link.from));
  if (!a || !b || !frame) return [];
  const isNext = Math.abs(frame.site.nodes.indexOf(link.from) - frame.site.nodes.indexOf(link.to)) === 1;
  const isLeft = frame === frames[0];
  // The link between the first and the third node runs past the middle card, through the space that the shift of that
  // card leaves free.
  const x = isNext
    ? (Math.max(a.x, b.x) + Math.min(a.x, b.x) + CARD.width) / 2
    : isLeft
      ? a.x + CARD.width - BESIDE
      : a.x + BESIDE;
  const [from, to] = [
    { x, y: a.y + a.height - TUCK },
    { x, y: b.y + TUCK },
  ];
  return [{ id: link.id, from, to, label: { x, y: (a.y + a.height + b.y) / 2 } }];
}

function drawJoin(join: Ends, frames: readonly SiteFrame[], inner: { left: number; right: number }): LinkLine[] {
  const frame = frames.find(({ site }) => site.name === join.from);
  if (!frame) return [];
  const y = frame.y + frame.height / 2;
  const [from, to] = [
    { x: inner.left, y },
    { x: frame.x, y },
  ];
  return [{ id: join.id, from, to, label: { x: (inner.left + inner.right) / 2, y } }];
}

/**
 * Finds room for the Raft table and the load panel. The horizontal lines between the sites, at the heights `levels`,
 * divide the middle column into spaces. Returns the two tallest spaces, the upper one first. Room is reserved around
 * the first line for the catch-up progress and the election message.
 */
function spacesBetween(top: number, bottom: number, levels: readonly number[]): Pick<Box, 'y' | 'height'>[] {
  const edges = [top, ...levels, bottom];
  const above = (at: number): number => (at === 0 ? 0 : at === 1 ? LABEL_HEIGHT + CALLOUT.height + 8 : LABEL_HEIGHT);
  const below = (at: number): number =>
    at === levels.length ? 0 : at === 0 ? 0.5 * LABEL_HEIGHT + PROGRESS + 8 : LABEL_HEIGHT;
  return edges
    .slice(1)
    .map((end, at) => {
      const y = (edges[at] ?? top) + above(at);
      return { y, height: end - y - below(at) };
    })
    .toSorted((a, b) => b.height - a.height)
    .slice(0, 2)
    .toSorted((a, b) => a.y - b.y);
}
