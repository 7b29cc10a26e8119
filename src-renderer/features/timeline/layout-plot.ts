import type { TimelineEvent } from '#features/event/model/event.ts';
import { stopsAll } from '#features/timeline/model/cause-tables.ts';
import { layoutActions } from './action-lane.ts';
import { layoutAdvisories } from './advisory-lane.ts';
import { layoutElections } from './election-lane.ts';
import { gapHits, hitsOf, LANES, type Drawn, type Hit } from './plot-hits.ts';
import { place, type Placed, type Plot } from './plot.ts';
import { PROGRAM_LANE_HEIGHT, programOf, type ProgramLane } from './program-lanes.ts';
import { layoutPublish, type Gap, type Stretch } from './publish-lane.ts';
import { xOf } from './time-window.ts';

export interface PlotLayout extends Drawn {
  running: Stretch[];
  programs: { lane: { top: number; height: number }; running: Stretch[]; gaps: Gap[] }[];
  /** The times in which Jetlab stood still. */
  blanks: Placed[];
  hits: Hit[];
  /** The events in the visible range, oldest first. Screen readers get them as a list. */
  shown: TimelineEvent[];
}

/** Computes everything that the timeline's plot draws for one time range. */
export function layoutPlot(
  events: readonly TimelineEvent[],
  plot: Plot,
  selected: number | null,
  lanes: readonly ProgramLane[] = [],
): PlotLayout {
  const placed = place(events, plot);
  const of = (lane: TimelineEvent['lane']): Placed[] => placed.filter((p) => p.event.lane === lane);
  const limit = Math.min(plot.width, xOf(plot.window, plot.now, plot.width));
  const blanks = placed.filter(({ event }) => stopsAll(event));
  const publishesOf = (programs: readonly (string | null)[]) =>
    layoutPublish(
      of('publish').filter(({ event }) => programs.includes(programOf(event))),
      limit,
      blanks,
    );
  const { running, gaps } = publishesOf([null]);
  const programs = lanes.map((lane) => ({
    lane: { top: lane.top, height: PROGRAM_LANE_HEIGHT },
    ...publishesOf(lane.programs),
  }));
  const drawn: Drawn = {
    actions: layoutActions(of('actions'), plot.width, limit),
    flags: layoutElections(of('elections'), limit, selected),
    ticks: layoutAdvisories(of('advisories')),
    gaps,
  };
  const hits = [
    ...blanks.map(blankHit),
    ...hitsOf(drawn),
    ...programs.flatMap((program) => gapHits(program.gaps, program.lane)),
  ];
  return { ...drawn, running, programs, blanks, hits, shown: placed.map((p) => p.event) };
}

/** A blank is selected by its label, so that it takes no click from the marks of other lanes. */
function blankHit({ event, left, right }: Placed): Hit {
  const { top, height } = LANES.advisories;
  return { id: event.id, left, right, top, bottom: top + height };
}
