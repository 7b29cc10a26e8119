import { kindInfo } from '#features/event/model/event-kinds.ts';
import { textWidth, type Placed } from './plot.ts';

/** An interval in which the load ran and acks arrived. */
export interface Stretch {
  left: number;
  right: number;
}

/** A period without acks, or several that are too close to distinguish. */
export interface Gap extends Stretch {
  id: number;
  label: string;
  hasLabel: boolean;
  count: number;
}

const MIN_GAP_WIDTH = 3;
const MERGE = 2;

/**
 * Lays out the timeline lane of the load generator or of a program. It is a line while acks arrive, with gaps for the
 * periods without acks. If not all gaps can be labelled, the longest ones are preferred.
 *
 * @param blanks the times in which Jetlab stood still. They get no line
 */
export function layoutPublish(
  placed: readonly Placed[],
  limit: number,
  blanks: readonly Stretch[],
): { running: Stretch[]; gaps: Gap[] } {
  const runs = placed.filter((p) => kindInfo(p.event.kind).traffic === 'run');
  const gaps = joined(placed.filter((p) => kindInfo(p.event.kind).traffic === 'gap'));
  labelGaps(gaps, limit);
  const breaks = union([...gaps, ...blanks]);
  return { running: union(runs).flatMap((run) => without(run, breaks)), gaps };
}

/** Merges the stretches that overlap, as those of programs in a shared lane do. No two results have the same `left`. */
function union(stretches: readonly Stretch[]): Stretch[] {
  const merged: Stretch[] = [];
  for (const { left, right } of stretches.toSorted((a, b) => a.left - b.left)) {
    const last = merged.at(-1);
    if (last && left <= last.right) last.right = Math.max(last.right, right);
    else merged.push({ left, right });
  }
  return merged;
}

function joined(placed: readonly Placed[]): Gap[] {
  const gaps: Gap[] = [];
  let longest = 0;
  for (const { event, left, right } of placed) {
    const end = Math.max(right, left + MIN_GAP_WIDTH);
    const length = (event.endedAt ?? event.at) - event.at;
    const last = gaps.at(-1);
    if (last && left - last.right < MERGE) {
      if (length >= longest) Object.assign(last, { id: event.id, label: event.title });
      longest = Math.max(longest, length);
      last.right = Math.max(last.right, end);
      last.count += 1;
    } else {
      gaps.push({ id: event.id, left, right: end, label: event.title, hasLabel: false, count: 1 });
      longest = length;
    }
  }
  return gaps.map((gap) => (gap.count > 1 ? { ...gap, label: `${gap.label} +${gap.count - 1}` } : gap));
}

function labelGaps(gaps: Gap[], limit: number): void {
  const taken: [number, number][] = gaps.map((g) => [g.left, g.right]);
  const widest = gaps.toSorted((a, b) => b.right - b.left - (a.right - a.left));
  for (const gap of widest) {
    const space: [number, number] = [gap.right + 2, gap.right + 6 + textWidth(gap.label)];
    const free = taken.every(([a, b]) => space[1] <= a || b <= space[0] - 1);
    if (!free || space[1] > limit) continue;
    gap.hasLabel = true;
    taken.push(space);
  }
}

function without(run: Stretch, gaps: readonly Stretch[]): Stretch[] {
  const parts: Stretch[] = [];
  let from = run.left;
  for (const gap of gaps) {
    if (gap.right <= from || gap.left >= run.right) continue;
    if (gap.left > from) parts.push({ left: from, right: gap.left });
    from = gap.right;
  }
  if (run.right > from) parts.push({ left: from, right: run.right });
  return parts;
}
