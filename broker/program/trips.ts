import type { Sent, Delivery } from '#domain/program/ledger.ts';
import type { Trip, TripKind, TripState } from '#domain/program/trip.ts';
import { subjectMatches } from '#domain/subject/subject.ts';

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

  /** Records that the trip has taken effect on a message. */
  hit(message: Sent | Delivery): void {
    const { at, subject, size, id, stream, sequence } = message;
    const consumer = 'consumer' in message ? message.consumer : null;
    if (++this.state.count <= KEPT_HITS) this.state.hits.push({ at, subject, size, id, stream, sequence, consumer });
  }
}

/**
 * Returns the first trip of one of `kinds` that matches the message, and decrements the number of messages that this
 * trip may still hit. Returns `null` if no trip matches.
 */
export function takeTrip<K extends TripKind>(
  trips: readonly SetTrip[],
  kinds: readonly K[],
  message: Sent | Delivery,
  isPossible: (trip: Extract<Trip, { kind: K }>) => boolean = () => true,
): SetTrip<Extract<Trip, { kind: K }>> | null {
  for (const setTrip of trips) {
    const { trip } = setTrip;
    if (setTrip.left === 0 || !kinds.includes(trip.kind as K)) continue;
    if (trip.subject !== undefined && !subjectMatches(message.subject, trip.subject)) continue;
    const wanted = 'consumer' in trip ? trip.consumer : undefined;
    if (wanted !== undefined && !('consumer' in message && message.consumer === wanted)) continue;
    const found = setTrip as SetTrip<Extract<Trip, { kind: K }>>;
    if (!isPossible(found.trip)) continue;
    setTrip.left--;
    message.trip = trip.kind;
    return found;
  }
  return null;
}
