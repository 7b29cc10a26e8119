import type { LessonAction } from './action.ts';
import { leavesOf, type Condition } from './condition.ts';
import type { Reading } from './reading.ts';

interface Uses {
  until: Condition | undefined;
  readings: readonly Reading[];
  actions: readonly LessonAction[];
}

/**
 * Returns the KV keys that a step or a scene reads, without duplicates. They must be polled, because no topic of the
 * host reports the values of keys.
 */
export function keysIn({ until, readings, actions }: Uses): { bucket: string; key: string }[] {
  const conditions = [...(until ? [until] : []), ...actions.flatMap((item) => (item.do === 'wait' ? item.until : []))];
  const keys = [...conditions.flatMap(leavesOf), ...readings].flatMap((reading) =>
    'key' in reading ? { bucket: reading.bucket, key: reading.key } : [],
  );
  return [...new Map(keys.map((item) => [`${item.bucket} ${item.key}`, item])).values()];
}
