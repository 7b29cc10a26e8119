import type { PlannedSubject } from '../document.ts';
import { joined } from './found.ts';
import type { ReadLine } from './imported-design.ts';
import { assumed, changed, leftOut, type Remark } from './remark.ts';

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
  const planned = group.reduce<PlannedSubject>(joined, { subject });
  const rates = group.flatMap(({ rate }) => rate ?? []);
  // The precision removes the noise of floating-point sums.
  if (rates.length > 1) planned.rate = Number(rates.reduce((sum, rate) => sum + rate).toPrecision(12));
  const remarks = group.flatMap((own) => {
    const { part = '', line = null } = places.get(own.subject) ?? {};
    const isSummed = own === group[0] && rates.length > 1;
    const sum = isSummed ? [changed(`${subject} has the sum of ${rates.length} rates.`)] : [];
    return [...differences(own, planned), ...sum].map((remark) => ({ ...remark, part, line }));
  });
  return { planned, remarks };
}

function differences(own: PlannedSubject, merged: PlannedSubject): Remark[] {
  const differing = Object.keys(merged).filter(
    (field) => field !== 'subject' && field !== 'rate' && JSON.stringify(own[field]) !== JSON.stringify(merged[field]),
  );
  const { lost, gained } = Object.groupBy(differing, (field) =>
    own[field] === undefined || field === 'publishers' || field === 'subscribers' ? 'gained' : 'lost',
  );
  return [
    lost ? leftOut(`${merged.subject} does not have the ${lost.join(', ')} of ${own.subject}.`) : [],
    gained ? assumed(`As ${merged.subject}, ${own.subject} also has the ${gained.join(', ')} of others.`) : [],
  ].flat();
}
