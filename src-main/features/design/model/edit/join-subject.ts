import { subscriberName, subscriberQueue, type PlannedSubject, type Subscriber } from '../document.ts';
import { completed } from './merge-items.ts';

/**
 * Returns the subject with the properties of `facts` added. A property that the subject already has keeps its value,
 * except that publishers and subscribers are merged.
 */
export function joinSubject(known: PlannedSubject, facts: Partial<PlannedSubject>): PlannedSubject {
  const publishers = [...new Set([...(known.publishers ?? []), ...(facts.publishers ?? [])])];
  const subscribers = new Map<string, Subscriber>(
    [...(known.subscribers ?? []), ...(facts.subscribers ?? [])].map((item) => [
      `${subscriberName(item)} ${subscriberQueue(item) ?? ''}`,
      item,
    ]),
  );
  return {
    ...facts,
    ...known,
    ...(publishers.length > 0 ? { publishers } : {}),
    ...(subscribers.size > 0 ? { subscribers: [...subscribers.values()] } : {}),
  };
}

/** The fields whose values in `facts` `joinSubject` drops, because the subject has other ones. */
export function conflictingFields(known: PlannedSubject, facts: Partial<PlannedSubject>): string[] {
  const { subject: _subject, publishers: _publishers, subscribers: _subscribers, ...others } = facts;
  return completed<object>(known, others).differing;
}

/** Says so if `facts` has the subject's rate again for a further publisher. The two may be meant to add up. */
export function doubtsOfRate(known: PlannedSubject, { rate, publishers = [] }: Partial<PlannedSubject>): string[] {
  const isRepeated =
    Boolean(rate) && rate === known.rate && publishers.some((name) => !known.publishers?.includes(name));
  return isRepeated ? [`Jetlab takes the rate of ${known.subject} once, and not for each publisher.`] : [];
}
