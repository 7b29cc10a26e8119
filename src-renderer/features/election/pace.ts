import type { ElectionStep } from '#features/election/model/steps.ts';

/** The factors by which a replay can be slower than real time. */
export const SLOWDOWNS = [10, 50, 100, 200] as const;
export type Slowdown = (typeof SLOWDOWNS)[number];

const TRAVEL_MS = { least: 500, most: 3_000 };
/** The minimum time for which a step is shown, so that its sentence can be read. */
const READ_MS = 1_800;
/** The longest pause between steps. Without a limit, a few seconds between two steps would take minutes to replay. */
const MAX_MS = 6_000;

/** Returns how long a step's message travels on the screen (`travelMs`), and how long the step is shown (`stayMs`). */
export function paceOf(
  steps: readonly Pick<ElectionStep, 'at' | 'to'>[],
  index: number,
  slowdown: Slowdown,
): { travelMs: number; stayMs: number } {
  const step = steps[index];
  const next = steps[index + 1];
  const slowedMs = Math.max(0, ...(step?.to ?? []).map(({ afterMs }) => afterMs)) * slowdown;
  const travelMs = Math.min(TRAVEL_MS.most, Math.max(TRAVEL_MS.least, slowedMs));
  const wait = step && next ? (next.at - step.at) * slowdown : 0;
  return { travelMs, stayMs: Math.min(MAX_MS, Math.max(travelMs + READ_MS, wait)) };
}
