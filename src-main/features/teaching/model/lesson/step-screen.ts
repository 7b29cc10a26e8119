import type { PointName } from '#features/cluster/model/points.ts';
import type { LessonFile, LessonStep } from './lesson-file.ts';
import { pointOf } from './points.ts';

/**
 * Returns the element whose screen a step opens. A step that has no screen of its own, such as a prediction, keeps that
 * of the step before it. At the beginning of a lesson it takes that of the first step that has one.
 */
export function screenOf(file: LessonFile, index: number): PointName {
  const screens = file.steps.map((step) => ownScreen(step, file));
  return screens.slice(0, index + 1).findLast(Boolean) ?? screens.find(Boolean) ?? 'stage';
}

function ownScreen({ screen, point }: LessonStep, { changes }: LessonFile): PointName | undefined {
  if (screen !== undefined || point === undefined) return screen;
  const { on } = pointOf(point).at;
  if (on !== 'drawer') return on === 'path' ? point : undefined;
  // Behind the publish drawer, show where the message will have its effect.
  if (changes.cluster !== undefined) return 'stage';
  if (changes.streams.length > 0) return 'stream.messages';
  return changes.buckets.length > 0 ? 'kv.keys' : 'live.listen';
}
