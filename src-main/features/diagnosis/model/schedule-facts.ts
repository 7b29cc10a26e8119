import type { Figure } from '#basics/check/check-result.ts';
import { formatFew } from '#basics/text/count.ts';
import type { PendingSchedule } from '#features/message/model/pending-schedule.ts';

const MAX_NAMED = 3;

/** Names stored schedules for the facts of a verdict. Their messages come later, or again and again. */
export function scheduleFacts(schedules: readonly PendingSchedule[]): Figure[] {
  const named = schedules.map(({ subject, schedule, target, loss }) => {
    const risk = loss === null ? '' : loss.severity === 'critical' ? ', will not fire' : ', at risk';
    return `${subject} (${schedule}, to ${target}${risk})`;
  });
  return named.length === 0 ? [] : [{ label: 'Schedules', value: formatFew(named, MAX_NAMED) }];
}
