import type { PointName } from '#features/cluster/model/points.ts';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { tracePath } from '#renderer/state/paths.ts';
import { currentPath, navigate } from '#renderer/state/route.ts';
import { pathOfPoint } from '../format.ts';

/** Opens the screen of an element that the lesson points at, unless every screen has that element. */
export async function openScreen(point: PointName, run: LessonRun, host: HostClient): Promise<void> {
  const slowest = point === 'live.slowTrace' ? await slowestTraceOf(run, host) : null;
  const path = slowest ?? pathOfPoint(point, run.places);
  if (path !== null && path !== currentPath()) navigate(path);
}

/** The path of the longest trace that began on a subject of the lesson; `null` if the call log has none. */
async function slowestTraceOf({ startedAt }: LessonRun, host: HostClient): Promise<string | null> {
  const list = await host.call('traces.list', {}).catch(() => null);
  const [slowest] = (list?.traces ?? [])
    .filter(({ at, subject }) => at >= startedAt && subject.startsWith('lab.'))
    .sort((a, b) => b.totalMs - a.totalMs);
  return slowest ? tracePath(slowest.start) : null;
}
