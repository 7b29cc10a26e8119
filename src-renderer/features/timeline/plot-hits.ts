import type { ActionMark, ActionOverflow } from './action-lane.ts';
import type { Tick } from './advisory-lane.ts';
import type { Flag } from './election-lane.ts';
import { textWidth } from './plot.ts';
import type { Gap } from './publish-lane.ts';

/** The offset from the plot's top and the height of each lane, in px. */
export const LANES = {
  axis: { top: 0, height: 26 },
  actions: { top: 26, height: 34 },
  elections: { top: 60, height: 24 },
  advisories: { top: 84, height: 20 },
  publish: { top: 104, height: 26 },
} as const;

/** The height of one row of the Actions lane. */
export const ACTION_ROW = 15.5;

/** A clickable area of the plot: an event and where it is drawn. */
export interface Hit {
  id: number;
  left: number;
  right: number;
  top: number;
  bottom: number;
}

/**
 * The maximum distance in pixels between a click and the mark that it selects. Marks are narrow, but click targets
 * should be 24 px wide.
 */
const REACH = 12;

export interface Drawn {
  actions: { marks: ActionMark[]; overflow: ActionOverflow[] };
  flags: Flag[];
  ticks: Tick[];
  gaps: Gap[];
}

export function hitsOf({ actions, flags, ticks, gaps }: Drawn): Hit[] {
  return [
    ...actions.marks.map((m) => {
      const text = m.labelAt === 'none' || m.labelAt === 'inside' ? 0 : textWidth(m.label) + 6;
      const top = LANES.actions.top + m.row * ACTION_ROW;
      return {
        id: m.id,
        left: m.left - (m.labelAt === 'left' ? text : 0),
        right: m.left + m.width + (m.labelAt === 'right' ? text : 0),
        top,
        bottom: top + ACTION_ROW,
      };
    }),
    ...actions.overflow.map((options) => ({
      id: options.id,
      left: options.left,
      right: options.left + 24,
      ...lane('actions'),
    })),
    ...flags.map((f) => {
      const text = f.labelAt === 'none' ? 0 : textWidth(f.label);
      const left = f.x - (f.labelAt === 'left' ? text : 0);
      return { id: f.id, left, right: f.x + 12 + (f.labelAt === 'right' ? text : 0), ...lane('elections') };
    }),
    ...ticks.map((t) => ({ id: t.id, left: t.x, right: t.x + 2, ...lane('advisories') })),
    ...gapHits(gaps, LANES.publish),
  ];
}

export function gapHits(gaps: readonly Gap[], { top, height }: { top: number; height: number }): Hit[] {
  return gaps.map(({ id, left, right, hasLabel, label }) => ({
    id,
    left,
    right: right + (hasLabel ? textWidth(label) + 6 : 0),
    top,
    bottom: top + height,
  }));
}

/** Returns the id of the event at a point of the plot: the nearest event in that lane, if it is within `REACH`. */
export function hitAt(hits: readonly Hit[], x: number, y: number): number | null {
  let best: { id: number; far: number } | null = null;
  for (const hit of hits) {
    if (y < hit.top || y >= hit.bottom) continue;
    const far = x < hit.left ? hit.left - x : x > hit.right ? x - hit.right : 0;
    if (far <= REACH && (!best || far <= best.far)) best = { id: hit.id, far };
  }
  return best?.id ?? null;
}

function lane(name: keyof typeof LANES): { top: number; bottom: number } {
  return { top: LANES[name].top, bottom: LANES[name].top + LANES[name].height };
}
