import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { subscriberName, type PlannedSubject } from '../document.ts';
import { toPattern } from '../tokens.ts';

type Rates = readonly { subject: string; perSecond: number }[];

/** The traffic that Jetlab has observed in a cluster. */
export interface Observed {
  /** The observed subjects, each with the clients that publish and subscribe to it. */
  subjects?: readonly { subject: string; publishers: string[]; subscribers: string[] }[];
  /** The current rates of planned subjects. A missing subject has no traffic. */
  rates?: Rates;
  /** The current rates of unplanned subjects. These are literal subjects, so ids are not replaced by placeholders. */
  unplanned?: Rates;
}

/**
 * Returns the planned subjects with their observed clients added, followed by the observed subjects that are not
 * planned.
 */
export function withObserved(
  planned: readonly PlannedSubject[],
  { subjects = [], unplanned = [] }: Observed,
): readonly PlannedSubject[] {
  if (subjects.length + unplanned.length === 0) return planned;
  const all = [...planned];
  const index = indexOf(planned);
  for (const { subject, publishers, subscribers } of subjects) {
    const matches = index.colliding(toPattern(subject));
    if (matches.size === 0) index.add(toPattern(subject), all.push({ subject, publishers, subscribers }) - 1);
    for (const at of matches) {
      const planned = all[at] as PlannedSubject;
      all[at] = {
        ...planned,
        publishers: [...new Set([...(planned.publishers ?? []), ...publishers])],
        subscribers: [...new Set([...(planned.subscribers ?? []).map(subscriberName), ...subscribers])],
      };
    }
  }
  // Show unplanned subjects as one wildcard per first token, such as `orders.>`. Subjects that contain ids would
  // otherwise appear and disappear every second.
  const branches = unplanned.flatMap(({ subject }) =>
    index.hasColliding(subject) ? [] : [subject.replace(/\..*/, '.>')],
  );
  const known = new Set(all.map((item) => item.subject));
  return [
    ...all,
    ...[...new Set(branches)]
      .filter((subject) => !known.has(subject))
      .toSorted()
      .map((subject) => ({ subject })),
  ];
}

/** Returns the messages per second for each subject of `withObserved`; `null` if Jetlab is not observing traffic. */
export function liveRates(
  subjects: readonly PlannedSubject[],
  { rates, unplanned = [] }: Observed,
): Map<string, number> | null {
  if (rates === undefined) return null;
  const found = new Map(rates.map((rate) => [rate.subject, rate.perSecond]));
  const index = indexOf(unplanned.length === 0 ? [] : subjects);
  for (const { subject, perSecond } of unplanned) {
    const name = subjects[Math.min(...index.colliding(subject))]?.subject;
    if (name !== undefined) found.set(name, (found.get(name) ?? 0) + perSecond);
  }
  return found;
}

function indexOf(subjects: readonly PlannedSubject[]): PatternIndex<number> {
  const index = new PatternIndex<number>();
  for (const [at, { subject }] of subjects.entries()) index.add(toPattern(subject), at);
  return index;
}
