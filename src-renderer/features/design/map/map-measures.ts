import type { MapLayout } from './map-layout.ts';

/** Left edges and widths of the columns of the map, in CSS pixels. */
export interface MapMeasures {
  head: number;
  declared: number;
  captured: number;
  lanes: number;
  /** The width of one stream's column. */
  lane: number;
  consumers: number;
  rate: number;
  total: number;
}

/** The maximum number of characters of a stream's name that its column shows. */
export const MAX_LANE_NAME = 22;

/** The toolbar lies above the titles of the columns. */
const MIN_HEAD = 56;
/** The height in px that each character adds to the slanted name of a stream. */
const RISE = 4.5;
/** The space after the last stream's column, into which that stream's slanted name extends. */
const AFTER_LANES = 26;
const DECLARED = 84;
const CAPTURED = 100;
const CONSUMERS = 122;
const RATE = 98;
const MIN_TREE = 440;

/**
 * Computes the columns of the subject map. Each stream's column is 30 px wide, or less if there are many, and the
 * tokens get the remaining width.
 */
export function measuresOf(
  layout: MapLayout,
  streamNames: readonly string[],
  availableWidth: number,
  showsRate: boolean,
): MapMeasures {
  const laneCount = streamNames.length;
  const longest = Math.min(MAX_LANE_NAME, Math.max(0, ...streamNames.map((name) => name.length)));
  const head = Math.max(MIN_HEAD, Math.ceil(18 + longest * RISE));
  const lane = laneCount <= 8 ? 30 : laneCount <= 24 ? 22 : 14;
  const rest = DECLARED + CAPTURED + Math.max(2, laneCount) * lane + AFTER_LANES + CONSUMERS + (showsRate ? RATE : 0);
  const tree = Math.max(layout.width, Math.min(MIN_TREE, availableWidth - rest));
  const declared = tree + 10;
  const captured = declared + DECLARED;
  const lanes = captured + CAPTURED;
  const afterLanes = lanes + Math.max(2, laneCount) * lane + AFTER_LANES;
  const spare = Math.max(0, availableWidth - (afterLanes + CONSUMERS + (showsRate ? RATE : 0)));
  const consumers = afterLanes;
  const rate = consumers + CONSUMERS + spare;
  return { head, declared, captured, lanes, lane, consumers, rate, total: showsRate ? rate + RATE : rate };
}
