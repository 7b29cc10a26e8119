import type { TimelineEvent } from '#features/event/model/event.ts';
import { LANES } from './plot-hits.ts';
import { endOf } from './plot.ts';
import type { TimeWindow } from './time-window.ts';

export const PROGRAM_LANE_HEIGHT = 20;
/** The maximum number of lanes for programs. If there are more programs, the last lane is shared by all that remain. */
const MAX_LANES = 3;

/** The lane of one or more programs, below the Publish lane. */
export interface ProgramLane {
  label: string;
  programs: string[];
  /** In px from the top of the plot. */
  top: number;
}

/** Returns the program that an event is about, if the event belongs in a program's lane. */
export function programOf({ kind, facts }: TimelineEvent): string | null {
  return kind === 'program.run' || kind === 'program.gap' ? String(facts['program']) : null;
}

/**
 * Returns the lanes for the programs that have an event in the visible time range, sorted by name. There are at most
 * `MAX_LANES`.
 */
export function programLanes(events: readonly TimelineEvent[], window: TimeWindow, now: number): ProgramLane[] {
  const shown = events.filter((event) => event.at <= window.to && endOf(event, now) >= window.from);
  const names = [...new Set(shown.flatMap((event) => programOf(event) ?? []))].toSorted();
  const alone = names.length > MAX_LANES ? MAX_LANES - 1 : MAX_LANES;
  const rest = names.slice(alone);
  return [
    ...names.slice(0, alone).map((name) => ({ label: name, programs: [name] })),
    ...(rest.length === 0 ? [] : [{ label: `${rest.length} more`, programs: rest }]),
  ].map((lane, i) => ({ ...lane, top: LANES.publish.top + LANES.publish.height + i * PROGRAM_LANE_HEIGHT }));
}
