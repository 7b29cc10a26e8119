import { isSameValue } from '#features/config/model/config-diff.ts';
import { withoutServerFields } from '#features/design/model/compare/live.ts';
import {
  consumerFilters,
  streamSubjects,
  type PlannedConsumer,
  type PlannedStream,
} from '#features/design/model/document.ts';
import type { Config } from '#features/design/model/wire-config.ts';

/*
 * An undo takes back what its apply has changed, and keeps what others have changed beside that. Each function gets an
 * asset from before the apply, from after it (`undefined` if the apply deleted it), and as it is now.
 */

/** The server sets the second field if a request changes the first. */
const FOLLOWERS = new Map([
  ['backoff', 'ack_wait'],
  ['max_age', 'duplicate_window'],
]);

export function undoneStream(
  before: PlannedStream,
  after: PlannedStream | undefined,
  now: PlannedStream,
): PlannedStream {
  const subjects = undoneList(streamSubjects(before), streamSubjects(after ?? now), streamSubjects(now));
  return { ...undoneFields(before, after ?? now, now), name: before.name, subjects };
}

export function undoneConsumer(
  before: PlannedConsumer,
  after: PlannedConsumer | undefined,
  now: PlannedConsumer,
): PlannedConsumer {
  const filters = undoneList(consumerFilters(before), consumerFilters(after ?? now), consumerFilters(now));
  const { filter_subject: _one, filter_subjects: _many, ...config } = undoneFields(before, after ?? now, now);
  return { ...config, stream: before.stream, filter_subjects: filters };
}

/** A field that the apply has added becomes `null`, because an apply keeps the fields that a plan lacks. */
function undoneFields(before: Config, after: Config, now: Config): Config {
  const [earlier, applied] = [withoutServerFields(before), withoutServerFields(after)];
  const changed = Object.keys({ ...earlier, ...applied }).filter((name) => !isSameValue(earlier[name], applied[name]));
  const undone = changed.flatMap((name) => [name, FOLLOWERS.get(name) ?? name]);
  return { ...withoutServerFields(now), ...Object.fromEntries(undone.map((name) => [name, earlier[name] ?? null])) };
}

function undoneList(before: readonly string[], after: readonly string[], now: readonly string[]): string[] {
  if (isSameValue(before, after)) return [...now];
  // An empty list of filters means all subjects, so nothing can be added to it.
  if (before.length === 0) return [];
  const keptByOthers = before.filter((item) => now.includes(item) || !after.includes(item));
  const addedByOthers = now.filter((item) => !before.includes(item) && !after.includes(item));
  const merged = [...keptByOthers, ...addedByOthers];
  return merged.length === 0 ? [...before] : merged;
}
