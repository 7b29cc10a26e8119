import type { Settings } from '#features/settings/model/settings.ts';
import { currentPath, partsOf } from './route.ts';

/** The screens on which the timeline is expanded by default, because the timeline is an important part of them. */
const BESIDE_TIMELINE = ['cluster', 'lab'];

type Fold = 'timelineOpen' | 'timelineOpenElsewhere';

/**
 * Returns the name of the setting that says whether the timeline is expanded on this path's screen. There are two: one
 * for the screens in `BESIDE_TIMELINE`, and one for all others.
 */
export function timelineFold(path = currentPath()): Fold {
  const [screen = 'cluster'] = partsOf(path);
  return BESIDE_TIMELINE.includes(screen) ? 'timelineOpen' : 'timelineOpenElsewhere';
}

/**
 * Whether the timeline is expanded, according to the setting named by `fold`. Until the host has sent the settings,
 * uses the default of a new workspace.
 */
export function isTimelineOpen(settings: Settings | undefined, fold: Fold): boolean {
  return settings?.[fold] ?? fold === 'timelineOpen';
}
