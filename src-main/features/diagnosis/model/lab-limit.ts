import { describeLimit, describeLimitChange } from '#broker/cluster/limits/model/limit-text.ts';
import type { LabLimits, LimitName } from '#broker/cluster/limits/model/limits.ts';
import type { Remedy } from './finding.ts';
import { advice } from './format.ts';

/**
 * Explains a limit that comes from the lab's settings. If the user has set the limit `name` to `value` there, returns a
 * sentence to append to a finding's cause (with a leading space) and a remedy that changes the limit. Otherwise both
 * are empty.
 */
export function labLimit(
  limits: LabLimits | undefined,
  name: LimitName,
  value: number | null | undefined,
): { sentence: string; remedies: Remedy[] } {
  if (limits?.values[name] === undefined || limits.values[name] !== value) return { sentence: '', remedies: [] };
  return {
    sentence: ` ${describeLimit(limits, name)}`,
    remedies: [advice(describeLimitChange(limits, name).replace(/\.$/, ''))],
  };
}
