import { isSubset } from '#basics/subject/subject.ts';
import { formatFew } from '#basics/text/count.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';

/** A setting that can make a stream lose its message schedules. `text` is a sentence that names the stream. */
export interface ScheduleRisk {
  cause: 'expires' | 'acked' | 'no-interest';
  text: string;
}

/**
 * How a stream that allows schedules can lose them, judged by the configurations alone. Use it where the subjects and
 * times of the schedules are not known.
 *
 * @param stream.maxAge nanoseconds; 0 for no limit
 */
export function scheduleRisks(
  {
    name,
    subjects,
    retention,
    maxAge,
  }: { name: string; subjects: readonly string[]; retention: string; maxAge: number },
  consumers: readonly { name: string; filters: readonly string[] }[],
): ScheduleRisk[] {
  const risks: ScheduleRisk[] = [];
  if (maxAge > 0) {
    const text = `${name} removes a schedule after ${formatDuration(nanosFromWire(maxAge))} (max_age). A later one never fires, and a repeating one stops.`;
    risks.push({ cause: 'expires', text });
  }
  if (retention === 'limits') return risks;
  const covers = (filters: readonly string[], subject: string): boolean =>
    filters.length === 0 || filters.some((filter) => isSubset(subject, filter));
  const unfiltered = consumers.filter(({ filters }) => subjects.every((subject) => covers(filters, subject)));
  // In an interest stream, report no risk if there is also a filtered consumer, because its purpose may be to keep the
  // schedules stored.
  if (unfiltered.length > 0 && (retention === 'workqueue' || unfiltered.length === consumers.length)) {
    const text = `Every subject of ${name} goes to ${formatFew(unfiltered.map((consumer) => consumer.name))}, so the schedules do too. The stream removes an acked schedule, which then never fires.`;
    risks.push({ cause: 'acked', text });
  }
  const uncovered = subjects.filter((subject) => !consumers.some(({ filters }) => covers(filters, subject)));
  if (retention === 'interest' && uncovered.length > 0) {
    const text = `${name} has interest retention, and no consumer gets all of ${formatFew(uncovered)}. A schedule on a subject without a consumer is removed at once, and never fires.`;
    risks.push({ cause: 'no-interest', text });
  }
  return risks;
}
