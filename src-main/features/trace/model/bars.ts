import { lengthOf } from '#broker/observe/trace/model/trace-text.ts';
import type { Incident, Span } from '#broker/observe/trace/model/trace.ts';
import { isFailedSend } from '#broker/observe/trace/model/way.ts';
import type { Axis } from './axis.ts';

/** How one row of the waterfall is drawn, on screen and in a picture. Places are in pixels. */
export interface Bar {
  /** `null` for what did not happen. */
  look: 'work' | 'wait' | 'fault' | 'no-leader' | null;
  from: number;
  to: number;
  /** The middles of the folds that it crosses. */
  breaks: number[];
  length: string;
  /** Where its length and its result stand: on the side with more room, or over the bar if neither has enough. */
  label: { from: number; to: number; isBefore: boolean; isOver: boolean };
}

const [SHORTEST, GAP, LETTER] = [3, 6, 6.4];
/** With less room on both sides, a label would show no more than the length. */
const MIN_ROOM = 96;

export function barOf(row: Span | Incident, axis: Axis, width: number, now: number): Bar {
  const look = lookOf(row);
  const from = look === null ? 0 : Math.min(width - SHORTEST, axis.placeOf(row.at) * width);
  const to = look === null ? -GAP : Math.max(from + SHORTEST, axis.placeOf(row.endedAt ?? now) * width);
  const breaks = axis.folds.map((fold) => ((fold.from + fold.to) / 2) * width).filter((at) => at > from && at < to);
  const length = look === null ? '' : lengthOf(row, now);
  const needed = (length.length + row.result.length + 4) * LETTER;
  const [before, after] = [from - GAP, width - to - GAP];
  const isBefore = after < needed && before > after;
  const isOver = Math.max(before, after) < Math.min(needed, MIN_ROOM);
  const room = isOver
    ? { from: from + 3 * GAP, to: to - 3 * GAP }
    : isBefore
      ? { from: 0, to: from - GAP }
      : { from: to + GAP, to: width };
  return { look, from, to, breaks, length, label: { ...room, isBefore: isBefore && !isOver, isOver } };
}

function lookOf(row: Span | Incident): Bar['look'] {
  if (!('outcome' in row)) return row.kind;
  if (row.kind === 'absence') return null;
  return row.kind === 'wait' || isFailedSend(row) ? 'wait' : 'work';
}
