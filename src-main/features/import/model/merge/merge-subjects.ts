import type { PlannedSubject } from '#features/design/model/document.ts';
import { conflictingFields, joinSubject } from '#features/design/model/edit/join-subject.ts';
import { differingFields } from '#features/design/model/edit/merge-items.ts';
import type { ReadLine } from '../imported-design.ts';
import { remark, type Remark } from '../remarks/remark.ts';

/**
 * Merges the subjects that one name with placeholders stands for. Their rates add up, and their services are joined.
 * Any other field has its first value.
 *
 * @param places the entry of each subject in the file, by its name
 */
export function mergeSubjects(
  subject: string,
  group: readonly PlannedSubject[],
  places: ReadonlyMap<string, ReadLine>,
): { planned: PlannedSubject; remarks: Remark[] } {
  const planned = group.reduce<PlannedSubject>(joinSubject, { subject });
  const rates = group.flatMap(({ rate }) => rate ?? []);
  // The precision removes the noise of floating-point sums.
  if (rates.length > 1) planned.rate = Number(rates.reduce((sum, rate) => sum + rate).toPrecision(12));
  const remarks = group.flatMap((own) => {
    const { part = '', line = null } = places.get(own.subject) ?? {};
    const isSummed = own === group[0] && rates.length > 1;
    const sum = isSummed ? [remark('summed-rates', null, { subject, count: rates.length })] : [];
    const isAlone = group.length === 1 && own.subject !== subject;
    const renamed = isAlone ? [remark('rewritten-names', null, { names: `${own.subject} as ${subject}` })] : [];
    return [...differences(own, planned), ...sum, ...renamed].map((one) => ({ ...one, part, line }));
  });
  return { planned, remarks };
}

function differences(own: PlannedSubject, merged: PlannedSubject): Remark[] {
  const { rate: sum, ...others } = merged;
  const lost = conflictingFields(own, others);
  const gained = differingFields(own, joinSubject(own, others));
  const about = { merged: merged.subject, subject: own.subject };
  return [
    lost.length > 0 ? remark('lost-in-placeholder', null, { ...about, fields: lost }) : [],
    gained.length > 0 ? remark('gained-in-placeholder', null, { ...about, fields: gained }) : [],
    sum !== undefined && own.rate === undefined ? remark('rate-as-zero', null, about) : [],
  ].flat();
}
