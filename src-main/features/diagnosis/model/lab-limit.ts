import { describeLimit, describeLimitChange } from '#domain/limits/limit-text.ts';
import type { LabLimits, LimitName } from '#domain/limits/limits.ts';
import type { Remedy } from './finding.ts';
import { advice } from './format.ts';

/**
 * If a value in a finding is a limit of the lab, returns a sentence to append to the cause (with a leading space) and
 * how to change the limit. Otherwise both are empty.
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
