import { LIMIT_NAMES, setLimits } from '#broker/cluster/limits/model/limit-text.ts';
import type { LabLimits, LimitName, LimitOrigin, Limits } from '#broker/cluster/limits/model/limits.ts';

/** The limits that are added, removed or have another value. */
export function changedLimits(before: Limits, after: Limits): LimitName[] {
  return LIMIT_NAMES.filter((name) => before[name] !== after[name]);
}

/** Whether the nodes must restart for a change, because they cannot reload it. */
export function restartsFor(before: Limits, after: Limits): boolean {
  return before.sync_interval !== after.sync_interval;
}

/**
 * Returns the limits that are new or lower, and so must be checked against existing streams and consumers. Leaves out
 * `max_payload` and `sync_interval`, which no stream or consumer can violate.
 */
export function tightenedLimits(before: Limits, after: Limits): Limits {
  const isLower = (name: LimitName): boolean => Number(after[name]) < Number(before[name] ?? Infinity);
  const names = setLimits(after).filter((name) => name !== 'max_payload' && name !== 'sync_interval' && isLower(name));
  return Object.fromEntries(names.map((name) => [name, after[name]]));
}

/**
 * Returns the lab's limits after a change, each with its origin (where its value came from). After a manual edit, the
 * unchanged limits keep their earlier origin.
 */
export function withValues(before: LabLimits, values: Limits, origin: LimitOrigin): LabLimits {
  const originOf = (name: LimitName): LimitOrigin =>
    origin.from === 'hand' && before.values[name] === values[name] ? (before.origins[name] ?? origin) : origin;
  return { values, origins: Object.fromEntries(setLimits(values).map((name) => [name, originOf(name)])) };
}

/** The limits without the named ones. */
export function withoutLimits(limits: Limits, names: readonly LimitName[]): Limits {
  return Object.fromEntries(setLimits(limits).flatMap((name) => (names.includes(name) ? [] : [[name, limits[name]]])));
}
