import { CARD, LOW_CARD_HEIGHT, type Box, type Point, type TopologyGeometry } from './boxes.ts';
import { placeLabels } from './place-labels.ts';

/** The least gap between two rows, which leaves space for the label of a link. */
const ROW_GAP = 42;
const LOW_PROJECTOR_CARD_HEIGHT = 146;
const MAX_ROW_GAP = 140;
const CALLOUT = { width: 240, height: 52 };
const PROGRESS = { width: 240, height: 50 };
/**
 * Vertical offsets from the top of the last row of cards. `LAST_LINK_Y` is where the link between that row's two cards
 * runs. `MESSAGES_Y` is where the status messages below that link begin.
 */
const LAST_LINK_Y = 22;
const MESSAGES_Y = 42;
const SPACE = 8;

/** The area for the cards. */
export interface Frame {
  left: number;
  right: number;
  top: number;
  bottom: number;
  cornerWidth: number;
  /**
   * Whether the layout is for projector mode, which has no status messages between the cards and a different card
   * height.
   */
  isProjectorLayout: boolean;
}

interface Slot extends Box {
  node: string;
  row: number;
  /** Left, centre or right. */
  side: -1 | 0 | 1;
}

/** Returns the minimum height that the cards of `count` nodes need. */
export function ringHeight(count: number, frame: Omit<Frame, 'bottom'>): number {
  const cardHeight = lowHeight(frame);
  return (rowsOf(count) - 1) * (cardHeight + ROW_GAP) + lastRowHeight(count, cardHeight, frame);
}

/**
 * Lays out four or more nodes as a ring, in reading order, with a link between every pair. If the frame is too short,
 * the cards leave out their charts.
 *
 *     raft groups  [ 1 ]  publish load      raft groups  [ 1 ]  publish load
 *          [ 2 ]         [ 3 ]                   [ 2 ]           [ 3 ]
 *       callout    [ 4 ]    progress             [ 4 ]  callout  [ 5 ]
 */
export function layoutRing(
  nodes: readonly string[],
  links: readonly { id: string; from: string; to: string }[],
  frame: Frame,
): Pick<TopologyGeometry, 'cards' | 'links' | 'raft' | 'load' | 'callout' | 'progress'> {
  const { left, right, top, cornerWidth } = frame;
  const slots = placeCards(nodes, frame);
  const cornerHeight = (slots[1]?.y ?? top) - SPACE - top;
  const raft = { x: left, y: top, width: cornerWidth, height: cornerHeight };
  const load = { ...raft, x: right - cornerWidth };
  const { callout, progress } = placeMessages(slots, frame);
  const lines = links.flatMap(({ id, from, to }) => {
    const [a, b] = [from, to].map((name) => slots.find(({ node }) => node === name));
    return a && b ? { id, from: portOf(a, b, slots), to: portOf(b, a, slots) } : [];
  });
  const cards = slots.map(({ row: _, side: __, ...card }) => card);
  const taken = [...cards, raft, load, ...(frame.isProjectorLayout ? [] : [callout, progress])];
  return { cards, links: placeLabels(lines, taken), raft, load, callout: { ...callout, form: 'strip' }, progress };
}

function lowHeight({ isProjectorLayout }: Pick<Frame, 'isProjectorLayout'>): number {
  return isProjectorLayout ? LOW_PROJECTOR_CARD_HEIGHT : LOW_CARD_HEIGHT;
}

function rowsOf(count: number): number {
  return 1 + Math.floor(count / 2);
}

/**
 * Returns the height of the last row. With an odd number of nodes, the election and catch-up messages are between its
 * cards, and can reach below them.
 */
function lastRowHeight(count: number, cardHeight: number, frame: Omit<Frame, 'bottom'>): number {
  if (count % 2 === 0 || frame.isProjectorLayout) return cardHeight;
  return Math.max(cardHeight, MESSAGES_Y + CALLOUT.height + (isSideBySide(frame) ? 0 : SPACE + PROGRESS.height));
}

function isSideBySide({ left, right }: Pick<Frame, 'left' | 'right'>): boolean {
  return right - left - 2 * CARD.width >= CALLOUT.width + PROGRESS.width + 4 * SPACE;
}

function placeCards(nodes: readonly string[], frame: Frame): Slot[] {
  const { left, right, top, bottom } = frame;
  const gaps = rowsOf(nodes.length) - 1;
  const hasRoom = bottom - top >= gaps * (CARD.height + ROW_GAP) + CARD.height;
  const height = hasRoom ? CARD.height : lowHeight(frame);
  const step = Math.min(height + MAX_ROW_GAP, (bottom - top - lastRowHeight(nodes.length, height, frame)) / gaps);
  return nodes.map((node, i) => {
    const row = Math.ceil(i / 2);
    const isAlone = i === 0 || (i === nodes.length - 1 && i % 2 === 1);
    const side = isAlone ? 0 : i % 2 === 1 ? -1 : 1;
    const x = side === 0 ? (left + right - CARD.width) / 2 : side < 0 ? left : right - CARD.width;
    return { node, row, side, x, y: top + row * step, width: CARD.width, height };
  });
}

function placeMessages(slots: readonly Slot[], frame: Frame): { callout: Box; progress: Box } {
  const { left, right } = frame;
  const centre = (left + right) / 2;
  const { y = 0, height = 0, side } = slots.at(-1) ?? {};
  if (side === 0) {
    const beside = (box: typeof CALLOUT, x: number): Box => ({ ...box, x, y: y + (height - box.height) / 2 });
    return { callout: beside(CALLOUT, left), progress: beside(PROGRESS, right - PROGRESS.width) };
  }
  const first = y + MESSAGES_Y;
  if (isSideBySide(frame)) {
    return {
      callout: { ...CALLOUT, x: centre - SPACE - CALLOUT.width, y: first },
      progress: { ...PROGRESS, x: centre + SPACE, y: first },
    };
  }
  return {
    callout: { ...CALLOUT, x: centre - CALLOUT.width / 2, y: first },
    progress: { ...PROGRESS, x: centre - PROGRESS.width / 2, y: first + CALLOUT.height + SPACE },
  };
}

/**
 * Returns the point on the edge of a card where its link to another card ends. Each link gets a different point, so
 * that the lines do not merge.
 */
function portOf(card: Slot, other: Slot, slots: readonly Slot[]): Point {
  const down = Math.sign(other.row - card.row);
  const facing = down > 0 ? card.y + card.height : card.y;
  if (card.side === 0) {
    const offset = Math.abs(other.row - card.row) === 1 ? 100 : 44;
    return { x: card.x + card.width / 2 + other.side * offset, y: facing };
  }
  if (other.side === card.side && Math.abs(other.row - card.row) === 1)
    return { x: card.x + card.width / 2, y: facing };
  const x = card.side < 0 ? card.x + card.width : card.x;
  // The links of the last row end near the top of its cards, so that they stay above the status messages.
  if (card.row === slots.at(-1)?.row) return { x, y: card.y + (down === 0 ? LAST_LINK_Y : other.side === 0 ? 4 : 12) };
  return { x, y: card.y + card.height * (0.5 + down * (other.side === 0 ? 0.28 : 0.2)) };
}
