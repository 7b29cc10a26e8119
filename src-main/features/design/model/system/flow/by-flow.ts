import {
  moveToPosition,
  type Box,
  type Card,
  type Drawing,
  type Positions,
  type Purpose,
  type Size,
} from '../drawing.ts';
import { stack } from '../stack.ts';
import type { System } from '../system.ts';
import { flowGraphOf, type Edge } from './flow-graph.ts';
import { levelOf, linkDirect, linkThrough, linkWithin } from './flow-links.ts';
import { rankedColumns } from './ranks.ts';
import { assignTracks, type Riser } from './tracks.ts';
import { unitsOf, type Unit } from './units.ts';

/*
 * The layout by flow. dagre gives each unit its column and its order. It knows no rows, so the heights and the lines
 * are worked out here.
 *
 *                 pricing               mailer
 *                    ║                    ╎
 *   api    ┌─► payments ┐    ┌─► shipping ┐
 *    │     │            ▼    │            ▼
 *   ORDERS ┘        PAYMENTS ┘         status
 */

const MARGIN = 24;
/** The distance of two lines that run side by side. */
const TRACK = 12;
/** The space beside the tracks of a gap: little for a single one, and else enough for a rate. */
const BESIDE = { single: 26, several: 52 };
/** The height between a service and the cards above and below it, in a small and in a large system. */
const GAPS = { few: 84, many: 56 };
const FEW_SERVICES = 8;
/** The corner that stays free for the time from end to end. */
export const SUMMARY: Box = { x: MARGIN, y: 12, width: 290, height: 92 };

/** A line between units, with the height at which it crosses each column between its ends. */
interface Crossing {
  edge: Edge;
  from: Unit;
  to: Unit;
  lanes: Lane[];
  /** Its vertical parts, each with the column to whose left it lies. */
  turns: { column: number; riser: Riser }[];
}

interface Lane {
  crossing: Crossing;
  y: number;
  height: number;
}

/** Lays out a system from left to right by cause, with each service once. */
export function layOutByFlow(
  system: System,
  available: Size,
  positions: Positions = {},
  purpose: Purpose = 'picture',
): Drawing {
  const { cards, edges } = flowGraphOf(system, purpose === 'play');
  const units = unitsOf(cards, edges, system.services.length > FEW_SERVICES ? GAPS.many : GAPS.few);
  const unitOf = new Map(units.flatMap((unit) => unit.cards.map((card) => [card, unit])));
  const crossings = edges.flatMap((edge): Crossing[] => {
    const [from, to] = [unitOf.get(edge.starts[0].card), unitOf.get(edge.ends[0].card)];
    return from && to && !from.inner.has(edge) ? [{ edge, from, to, lanes: [], turns: [] }] : [];
  });
  const ranked = rankedColumns(
    units.length,
    crossings.map(({ from, to }) => [units.indexOf(from), units.indexOf(to)]),
  );
  const columns = ranked.map((column) =>
    column.map((item): Unit | Lane => {
      if ('node' in item) return units[item.node] as Unit;
      const lane = { crossing: crossings[item.edge] as Crossing, y: 0, height: 0 };
      lane.crossing.lanes.push(lane);
      return lane;
    }),
  );
  const columnOf = new Map(columns.flatMap((column, at) => column.map((item) => [item, at])));
  const isLoop = ({ from, to }: Crossing): boolean => (columnOf.get(from) ?? 0) >= (columnOf.get(to) ?? 0);

  setHeights(
    columns,
    crossings.filter((crossing) => !isLoop(crossing)),
  );
  for (const unit of units) for (const card of unit.cards) card.y += unit.y;
  addLoopLanes(crossings.filter(isLoop), columns, columnOf);
  const gaps = setWidths(columns, addTurns(crossings, columnOf, isLoop));

  const lanes = crossings.flatMap((crossing) => crossing.lanes);
  const { size, shift } = frameOf(cards, lanes, gaps.at(-1)?.right ?? 0, available, purpose);
  for (const card of cards) Object.assign(card, { x: card.x + shift.x, y: card.y + shift.y });
  const moved = new Set(cards.filter((card) => moveToPosition(card, positions, size)));

  const count = (side: 'from' | 'to', edge: Edge): number => edges.filter((other) => other[side] === edge[side]).length;
  const byEdge = new Map(crossings.map((crossing) => [crossing.edge, crossing]));
  const links = edges.map((edge) => {
    if (moved.has(edge.starts[0].card) || moved.has(edge.ends[0].card)) return linkDirect(edge);
    const crossing = byEdge.get(edge);
    if (crossing === undefined) {
      const unit = unitOf.get(edge.starts[0].card) as Unit;
      return linkWithin(edge, shift.x + unit.x + (unit.inner.get(edge) ?? 0));
    }
    const turns = crossing.turns.map(({ column, riser }) => ({
      x: shift.x + (gaps[column]?.firstTrack ?? 0) + riser.track * TRACK,
      y: shift.y + (riser.to[0] ?? 0),
    }));
    const isAlone = gaps[crossing.turns[0]?.column ?? 0]?.tracks === 1 && crossing.turns[0]?.riser.from.length === 1;
    return linkThrough(
      edge,
      turns,
      isAlone ? 'vertical' : count('from', edge) === 1 ? 'start' : count('to', edge) === 1 ? 'end' : 'vertical',
    );
  });
  return { ...size, cards, links, columns: [], isFlow: true };
}

/** Puts each service level with those that cause it, as far as the others of its column allow. */
function setHeights(columns: readonly (Unit | Lane)[][], crossings: readonly Crossing[]): void {
  const [into, outOf] = [Map.groupBy(crossings, ({ to }) => to), Map.groupBy(crossings, ({ from }) => from)];
  const topOf = (unit: Unit): number => unit.y + unit.main.y;
  const arrange = (column: readonly (Unit | Lane)[], neighboursOf: (unit: Unit) => Unit[]): void =>
    stack(
      column,
      (item) => {
        if ('crossing' in item) {
          const { lanes, from, edge } = item.crossing;
          return [lanes[lanes.indexOf(item) - 1]?.y ?? from.y + levelOf(edge.starts[0]), 0.5];
        }
        const tops = neighboursOf(item).map(topOf);
        if (tops.length === 0) return [item.y + item.height / 2, 0.001];
        return [tops.reduce((sum, top) => sum + top) / tops.length - item.main.y + item.height / 2, 1];
      },
      { top: -1e7, bottom: 1e7, gap: TRACK },
    );
  const causes = (unit: Unit): Unit[] => into.get(unit)?.map(({ from }) => from) ?? [];
  const all = (unit: Unit): Unit[] => [...causes(unit), ...(outOf.get(unit)?.map(({ to }) => to) ?? [])];
  for (const column of columns) arrange(column, causes);
  for (const column of columns.toReversed()) arrange(column, all);
  for (const column of columns.slice(1)) arrange(column, causes);
}

/** Leads each line that closes a loop back below all that it passes, the shortest innermost. */
function addLoopLanes(
  loops: readonly Crossing[],
  columns: readonly (Unit | Lane)[][],
  columnOf: ReadonlyMap<Unit | Lane, number>,
): void {
  const bottoms = columns.map((column) => Math.max(...column.map(({ y, height }) => y + height)));
  const spans = loops.map((crossing) => ({
    crossing,
    first: columnOf.get(crossing.to) ?? 0,
    last: columnOf.get(crossing.from) ?? 0,
  }));
  for (const { crossing, first, last } of spans.toSorted((a, b) => a.last - a.first - (b.last - b.first))) {
    const y = Math.max(...bottoms.slice(first, last + 1)) + TRACK;
    bottoms.fill(y, first, last + 1);
    crossing.lanes = [{ crossing, y, height: 0 }];
  }
}

/** Gives the lines their vertical parts, and returns these by the column to whose left they lie. */
function addTurns(
  crossings: readonly Crossing[],
  columnOf: ReadonlyMap<Unit | Lane, number>,
  isLoop: (crossing: Crossing) => boolean,
): Map<number, Riser[]> {
  const risers = new Map<string, { column: number; riser: Riser }>();
  for (const crossing of crossings) {
    const { edge, from, to, lanes } = crossing;
    const levels = [edge.starts.map(levelOf), ...lanes.map(({ y }) => [y]), edge.ends.map(levelOf)];
    crossing.turns = levels.slice(1).map((next, at) => {
      const isLast = at === lanes.length;
      const column = isLast ? (columnOf.get(to) ?? 0) : (columnOf.get(from) ?? 0) + at + 1;
      // Lines of one kind that end at one row join before it.
      const key =
        isLast && edge.ends.length === 1 && !isLoop(crossing) ? `${edge.to} ${edge.isCore}` : `${edge.key} ${at}`;
      const turn = risers.get(key) ?? { column, riser: { from: [], to: next, track: 0 } };
      turn.riser.from.push(...(levels[at] ?? []));
      risers.set(key, turn);
      return turn;
    });
  }
  return new Map(
    [...Map.groupBy(risers.values(), ({ column }) => column)].map(([column, own]) => [
      column,
      own.map(({ riser }) => riser),
    ]),
  );
}

/** Sets the `x` of the units and cards, and returns the gaps before each column and after the last. */
function setWidths(columns: readonly (Unit | Lane)[][], risers: ReadonlyMap<number, Riser[]>) {
  let x = 0;
  return [...columns, []].map((column, at) => {
    const own = risers.get(at) ?? [];
    const tracks = assignTracks(own);
    const beside = tracks === 1 && own.length === 1 ? BESIDE.single : BESIDE.several;
    const firstTrack = x + (at === 0 ? 0 : tracks === 0 ? beside / 2 : beside);
    if (tracks > 0) x = firstTrack + (tracks - 1) * TRACK + (at === columns.length ? 0 : beside);
    else if (at > 0 && at < columns.length) x += beside;
    const units = column.filter((item) => 'cards' in item);
    for (const unit of units) {
      unit.x = x;
      for (const card of unit.cards) card.x += x;
    }
    x += Math.max(0, ...units.map(({ width }) => width));
    return { tracks, firstTrack, right: x };
  });
}

/** The size of the drawing, and by how much its content must move to lie in the middle. */
function frameOf(cards: readonly Card[], lanes: readonly Lane[], width: number, available: Size, purpose: Purpose) {
  const all = [...cards, ...lanes];
  const top = all.reduce((min, { y }) => Math.min(min, y), Infinity);
  const bottom = all.reduce((max, { y, height }) => Math.max(max, y + height), top);
  const isInCorner = (y: number): boolean => y - top + MARGIN < SUMMARY.y + SUMMARY.height + TRACK;
  const isCornerTaken =
    cards.some(({ x, y }) => x < SUMMARY.width + TRACK && isInCorner(y)) || lanes.some(({ y }) => isInCorner(y));
  const above = purpose === 'play' && isCornerTaken ? SUMMARY.height : 0;
  const height = all.length === 0 ? 0 : bottom - top + above;
  const size = {
    width: Math.ceil(
      Math.max(width + 2 * MARGIN, purpose === 'picture' ? Math.min(available.width, 720) : available.width),
    ),
    height: Math.ceil(Math.max(height + 2 * MARGIN, Number.isFinite(available.height) ? available.height : 0)),
  };
  return {
    size,
    shift: { x: Math.round((size.width - width) / 2), y: Math.round((size.height - height) / 2) + above - top },
  };
}
