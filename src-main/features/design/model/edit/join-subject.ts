import { subscriberName, subscriberQueue, type PlannedSubject, type Subscriber } from '../document.ts';
import { completed, differingFields } from './merge-items.ts';

/**
 * Returns the subject with the properties of `facts` added. A property that the subject already has keeps its value,
 * except that publishers and subscribers are merged.
 */
export function joinSubject(known: PlannedSubject, facts: Partial<PlannedSubject>): PlannedSubject {
  const publishers = [...new Set([...(known.publishers ?? []), ...(facts.publishers ?? [])])];
  const subscribers = subscribersOf(known, facts).flatMap((same) => same.slice(0, 1));
  return {
    ...known,
    ...completed<object>(known, facts).item,
    ...(publishers.length > 0 && { publishers }),
    ...(subscribers.length > 0 && { subscribers }),
  };
}

/** The fields whose values in `facts` `joinSubject` drops, because the subject has other ones. */
export function conflictingFields(known: PlannedSubject, facts: Partial<PlannedSubject>): string[] {
  const { subject: _subject, publishers: _publishers, subscribers: _subscribers, ...others } = facts;
  const losesDetails = subscribersOf(known, facts).some(([first, ...later]) =>
    later.some(
      (one) =>
        typeof one === 'object' && differingFields(typeof first === 'object' ? first : { name: first }, one).length > 0,
    ),
  );
  return [...completed<object>(known, others).differing, ...(losesDetails ? ['subscribers'] : [])];
}

/** Says so if `facts` has the subject's rate again for a further publisher. The two may be meant to add up. */
export function doubtsOfRate(known: PlannedSubject, { rate, publishers = [] }: Partial<PlannedSubject>): string[] {
  const isRepeated =
    Boolean(rate) && rate === known.rate && publishers.some((name) => !known.publishers?.includes(name));
  return isRepeated ? [`Jetlab takes the rate of ${known.subject} once, and not for each publisher.`] : [];
}

/** Says so if only one of two definitions of a subject has a retention that deletes messages. */
export function doubtsOfKeep(known: PlannedSubject, other: PlannedSubject): string[] {
  const [keep, ...more] = [known, other].flatMap((one) => one.keep ?? []);
  if (keep === undefined || keep === 'forever' || more.length > 0) return [];
  return [`${known.subject} is named with the retention ${keep}, and without one. The design has ${keep}.`];
}

/** The subscribers of subjects, grouped by their name and queue group. */
function subscribersOf(...subjects: Partial<PlannedSubject>[]): Subscriber[][] {
  const all = subjects.flatMap(({ subscribers = [] }) => subscribers);
  return [...Map.groupBy(all, (item) => `${subscriberName(item)} ${subscriberQueue(item) ?? ''}`).values()];
}
