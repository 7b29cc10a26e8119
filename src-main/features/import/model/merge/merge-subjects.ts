import type { PlannedSubject } from '#features/design/model/document.ts';
import { conflictingFields, joinSubject } from '#features/design/model/edit/join-subject.ts';
import { differingFields } from '#features/design/model/edit/merge-items.ts';
import type { ReadLine } from '../imported-design.ts';
import { assumed, changed, leftOut, type Remark } from '../remarks/remark.ts';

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
    const sum = isSummed ? [changed(`${subject} has the sum of ${rates.length} rates.`)] : [];
    const isAlone = group.length === 1 && own.subject !== subject;
    const renamed = isAlone ? [changed(`The design has ${own.subject} as ${subject}.`)] : [];
    return [...differences(own, planned), ...sum, ...renamed].map((remark) => ({ ...remark, part, line }));
  });
  return { planned, remarks };
}

function differences(own: PlannedSubject, merged: PlannedSubject): Remark[] {
  const { rate: sum, ...others } = merged;
  const lost = conflictingFields(own, others);
  const gained = differingFields(own, joinSubject(own, others));
  return [
    lost.length > 0 ? leftOut(`${merged.subject} does not have the ${lost.join(', ')} of ${own.subject}.`) : [],
    gained.length > 0
      ? assumed(`As ${merged.subject}, ${own.subject} also has the ${gained.join(', ')} of others.`)
      : [],
    sum !== undefined && own.rate === undefined
      ? assumed(`${own.subject} has no rate, so it counts as 0 in that of ${merged.subject}.`)
      : [],
  ].flat();
}
