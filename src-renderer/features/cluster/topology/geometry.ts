import type { Size } from '#renderer/ui/use-size.ts';
import {
  CARD,
  LABEL_HEIGHT,
  LOW_CARD_HEIGHT,
  TUCK,
  type Box,
  type LinkLine,
  type Point,
  type TopologyGeometry,
} from './boxes.ts';
import { layoutRing, ringHeight } from './layout-ring.ts';

const LEGEND_HEIGHT = 40;
const CORNER_WIDTH = 296;
/** The height of the load panel with its lowest chart. */
const LOAD_HEIGHT = 140;
/** Above this width, the triangle of nodes stops growing and is centred. */
const MAX_CONTENT = 1480;
/** The smallest gap between the two rows of node cards at which the link labels do not overlap the cards. */
const MIN_ROW_GAP = 64;
/**
 * The gap between the rows of node cards that the four-line election message needs. With less space, the message is
 * shown on one line.
 */
const FULL_CALLOUT_GAP = 184;

/**
 * The minimum width of the topology view in projector mode. It fits two node cards with a link label between them, or
 * one card with a figure at each side.
 */
const PROJECTOR_WIDTH = 840;

interface LinkEnds {
  id: string;
  from: string;
  to: string;
}

/**
 * The scale factor at which the topology view does not need to scroll sideways: 1 if there is enough space, and never
 * below `min`.
 */
export function topologyFit(size: Size, min: number): number {
  return Math.max(min, Math.min(1, size.width / leastWidth(16)));
}

/**
 * Returns the scale factor at which the topology view fits vertically, between `min` and 1. Without scaling, a short
 * window would cut off the buttons of the lowest node cards.
 */
export function heightFit(size: Size, minSize: Size, min: number): number {
  return Math.max(min, wholeFit({ ...size, width: Infinity }, minSize, 1));
}

/**
 * Returns the height of the cards of up to three nodes. In a low window they leave out their charts, because scaling
 * the view down would make its buttons too small to hit.
 */
export function cardHeightFor(size: Size): number {
  const needed = topologyFit(size, 0) * layoutTopology({ width: 0, height: 0 }, [], []).height;
  return size.height >= needed ? CARD.height : LOW_CARD_HEIGHT;
}

/** Returns the largest scale factor, up to `max`, at which `minSize` fits into `size` in both directions. */
export function wholeFit(size: Size, minSize: Size, max: number): number {
  // Round down, so that rounding never causes a scroll bar.
  return Math.floor(100 * Math.min(max, size.width / minSize.width, size.height / minSize.height)) / 100;
}

/**
 * Computes the position of everything in the topology view for a given size. It is a pure function, so that tests can
 * check many sizes.
 *
 *     raft groups     [ n1 ]     publish load
 *              \       callout      /
 *           [ n2 ] ---- link ---- [ n3 ]
 *                    progress
 *     legend
 *
 * @param isProjectorLayout whether the layout is for projector mode. The corner panels then hold only a few words, and
 *   there is no legend, so the nodes can be larger
 * @param cardHeight the height of the cards of up to three nodes. A ring of more nodes chooses its own
 */
export function layoutTopology(
  size: Size,
  nodes: string[],
  links: LinkEnds[],
  isProjectorLayout = false,
  cardHeight = CARD.height,
): TopologyGeometry {
  const roomy = !isProjectorLayout && size.height >= 600 && size.width >= 1000;
  const pad = roomy ? 28 : 16;
  const top = roomy ? 20 : 16;
  const width = Math.max(size.width, isProjectorLayout ? PROJECTOR_WIDTH : leastWidth(pad));
  const foot = isProjectorLayout ? top : LEGEND_HEIGHT + 4;
  const content = Math.min(width, MAX_CONTENT);
  const left = (width - content) / 2;
  const centre = width / 2;
  const cornerWidth = Math.min(CORNER_WIDTH, (content - CARD.width) / 2 - pad - 20);
  if (nodes.length > 3) {
    const frame = { left: left + pad, right: left + content - pad, top, cornerWidth, isProjectorLayout };
    const height = Math.max(size.height, top + ringHeight(nodes.length, frame) + foot);
    return { width, height, sites: [], ...layoutRing(nodes, links, { ...frame, bottom: height - foot }) };
  }

  const height = Math.max(size.height, top + 2 * cardHeight + MIN_ROW_GAP + foot);
  const bottomGap = Math.min(80, Math.max(foot, isProjectorLayout ? 0 : height * 0.119));
  const bottomTop = Math.max(top + cardHeight + MIN_ROW_GAP, height - bottomGap - cardHeight);
  const cards = placeCards(nodes, { left: left + pad, width: content - 2 * pad, top, bottomTop, centre, cardHeight });

  const rowGap = bottomTop - top - cardHeight;
  const middle = top + cardHeight + rowGap / 2;
  // The corner panels must end above the link labels below them.
  const clearance = LABEL_HEIGHT / 2 + 8;
  const labelY = isProjectorLayout ? middle : Math.max(middle, top + LOAD_HEIGHT + clearance);
  const lines = links.flatMap((link) => drawLink(link, cards, { x: centre, y: labelY }));
  const cornerHeight = Math.min(bottomTop - top - 12, labelY - clearance - top);
  const between = content - 2 * pad - 2 * CARD.width;
  const form = rowGap >= FULL_CALLOUT_GAP ? 'full' : 'strip';
  const calloutWidth = form === 'full' ? 242 : 240;
  const calloutHeight = form === 'full' ? 136 : 52;
  const progressWidth = Math.min(280, between - 40);
  return {
    width,
    height,
    cards,
    links: lines,
    sites: [],
    raft: { x: left + pad, y: top, width: cornerWidth, height: cornerHeight },
    load: { x: left + content - pad - cornerWidth, y: top, width: cornerWidth, height: cornerHeight },
    callout: {
      x: centre - calloutWidth / 2,
      y: middle - calloutHeight / 2,
      width: calloutWidth,
      height: calloutHeight,
      form,
    },
    progress: { x: centre - progressWidth / 2, y: bottomTop + cardHeight - 46, width: progressWidth, height: 50 },
  };
}

function leastWidth(pad: number): number {
  return CARD.width * 3 - 24 + 2 * pad;
}

interface Rows {
  left: number;
  width: number;
  top: number;
  bottomTop: number;
  centre: number;
  cardHeight: number;
}

/**
 * Places up to three cards at the corners of a triangle. A single node is at the top, and two nodes share the lower
 * row.
 */
function placeCards(nodes: string[], rows: Rows): TopologyGeometry['cards'] {
  const corners = [
    { x: rows.centre - CARD.width / 2, y: rows.top },
    { x: rows.left, y: rows.bottomTop },
    { x: rows.left + rows.width - CARD.width, y: rows.bottomTop },
  ].slice(nodes.length === 2 ? 1 : 0);
  return nodes.flatMap((node, i) => (corners[i] ? { node, ...corners[i], ...CARD, height: rows.cardHeight } : []));
}

/** @param centre the middle of the view, at the height of the labels between the rows */
function drawLink(link: LinkEnds, cards: TopologyGeometry['cards'], centre: Point): LinkLine[] {
  const a = cards.find((c) => c.node === link.from);
  const b = cards.find((c) => c.node === link.to);
  if (!a || !b) return [];
  if (a.y === b.y) return [alongRow(link.id, a, b)];
  const upper = a.y < b.y ? a : b;
  const lower = upper === a ? b : a;
  return [acrossRows(link.id, upper, lower, centre)];
}

function alongRow(id: string, a: Box, b: Box): LinkLine {
  const [l, r] = a.x < b.x ? [a, b] : [b, a];
  const y = l.y + l.height - 72;
  const from = { x: l.x + l.width, y };
  const to = { x: r.x, y };
  return { id, from, to, label: { x: (from.x + to.x) / 2, y } };
}

function acrossRows(id: string, upper: Box, lower: Box, { x: centre, y }: Point): LinkLine {
  const lowerMiddle = lower.x + lower.width / 2;
  const side = Math.sign(lowerMiddle - centre);
  const from = { x: upper.x + upper.width / 2 + side * 82, y: upper.y + upper.height - TUCK };
  const to = { x: lowerMiddle, y: lower.y + TUCK };
  const share = (y - from.y) / (to.y - from.y);
  return { id, from, to, label: { x: from.x + share * (to.x - from.x), y } };
}
