import { subjectMatches } from '#basics/subject/subject.ts';
import type { Trip, TripKind, TripState } from '#broker/cluster/fault/model/trip.ts';
import { ownSubjectOf } from '../call/read/subjects.ts';
import type { CallRecord } from '../call/record.ts';

const KEPT_HITS = 100;

/** An active trip, with the messages that it has hit so far. */
export class SetTrip<T extends Trip = Trip> {
  readonly trip: T;
  readonly state: TripState = { count: 0, hits: [] };
  /** How many more messages the trip may hit. */
  left: number;

  constructor(trip: T) {
    this.trip = trip;
    this.left = trip.count;
  }

  /** Records that the trip has taken effect on a message, whose `Nats-Msg-Id` is `id`. */
  hit(call: CallRecord, id: string | null): void {
    const { at, size, stream, sequence } = call;
    const hit = { at, subject: subjectOf(call), size, id, stream, sequence, consumer: call.consumer?.name ?? null };
    if (++this.state.count <= KEPT_HITS) this.state.hits.push(hit);
  }
}

/**
 * Returns the first trip of one of `kinds` that matches the message, and decrements the number of messages that this
 * trip may still hit. Returns `null` if no trip matches.
 */
export function takeTrip<K extends TripKind>(
  trips: readonly SetTrip[],
  kinds: readonly K[],
  call: CallRecord,
  isPossible: (trip: Extract<Trip, { kind: K }>) => boolean = () => true,
): SetTrip<Extract<Trip, { kind: K }>> | null {
  for (const setTrip of trips) {
    const { trip } = setTrip;
    if (setTrip.left === 0 || !kinds.includes(trip.kind as K)) continue;
    if (trip.subject !== undefined && !subjectMatches(subjectOf(call), trip.subject)) continue;
    if ('consumer' in trip && trip.consumer !== undefined && call.consumer?.name !== trip.consumer) continue;
    const found = setTrip as SetTrip<Extract<Trip, { kind: K }>>;
    if (!isPossible(found.trip)) continue;
    setTrip.left--;
    call.note({ trip: trip.kind });
    return found;
  }
  return null;
}

function subjectOf({ subject }: CallRecord): string {
  return ownSubjectOf(subject) ?? subject;
}
