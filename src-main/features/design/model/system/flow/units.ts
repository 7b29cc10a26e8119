import type { Card } from '../drawing.ts';
import type { Edge } from './flow-graph.ts';

/** From the right edge of a service to the vertical line that leads to the card above or below it. */
const GUTTER = 36;
/** The distance of two such lines that would overlap. */
const APART = 18;
/** The space that a unit keeps free above and below it. */
const PADDING = 10;

/**
 * Cards that are placed as one: a service, the first stream or bucket that it writes to below it, and above it a
 * service that it only sends to over core NATS. That makes a chain half as wide as a column for each card would.
 */
export interface Unit {
  main: Card;
  /** The positions of the cards are relative to the unit until it is placed. */
  cards: Card[];
  /** The lines within it, each with the x of its vertical part. */
  inner: Map<Edge, number>;
  width: number;
  height: number;
  x: number;
  y: number;
}

/** @param gap the height between a service and the cards above and below it */
export function unitsOf(cards: readonly Card[], edges: readonly Edge[], gap: number): Unit[] {
  const leaving = Map.groupBy(edges, ({ starts: [{ card }] }) => card);
  const isService = ({ kind }: Card): boolean => kind === 'service' || kind === 'external';
  const taken = new Set<Card>();
  const wanted = cards.map((main) => {
    const find = (isWanted: (edge: Edge, end: Card) => boolean): Edge | undefined => {
      const own = isService(main) ? (leaving.get(main) ?? []) : [];
      const edge = own.find((other) => !taken.has(other.ends[0].card) && isWanted(other, other.ends[0].card));
      if (edge) taken.add(edge.ends[0].card);
      return edge;
    };
    const up = find(({ isCore }, end) => isCore && isService(end) && end.parts.length === 1 && !leaving.has(end));
    return { main, up, down: find(({ isCore }) => !isCore) };
  });
  return wanted.filter(({ main }) => !taken.has(main)).map(({ main, up, down }) => unitOf(main, up, down, gap));
}

function unitOf(main: Card, up: Edge | undefined, down: Edge | undefined, gap: number): Unit {
  const [above, below] = [up?.ends[0].card, down?.ends[0].card];
  const rowsOf = (edge: Edge | undefined): number[] => edge?.starts.map(({ row }) => row?.y ?? 0) ?? [];
  const overlap = Math.max(...rowsOf(up)) > Math.min(...rowsOf(down));
  const inner = new Map<Edge, number>();
  Object.assign(main, { x: 0, y: PADDING + (above ? above.height + gap : 0) });

  const place = (edge: Edge, card: Card, x: number, y: number): void => {
    inner.set(edge, x);
    Object.assign(card, { x: Math.max(0, Math.round(x - card.width / 2)), y });
  };
  if (up && above) place(up, above, main.width + GUTTER, PADDING);
  // The only row of a service has nothing below it, so its line can go straight down.
  if (down && below)
    place(
      down,
      below,
      main.parts.length === 1 ? Math.round(main.width / 2) : main.width + GUTTER + (overlap ? APART : 0),
      main.y + main.height + gap,
    );

  const cards = [main, above ?? [], below ?? []].flat();
  const width = Math.max(...cards.map((card) => card.x + card.width));
  return {
    main,
    cards,
    inner,
    x: 0,
    y: 0,
    width,
    height: Math.max(...cards.map((card) => card.y + card.height)) + PADDING,
  };
}
