import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { Hit, Refusal, Trip, TripState } from './trip.ts';

const NAMED_HITS = 3;

export const REFUSAL_LABELS: Record<Refusal, string> = {
  'no-responders': 'no responders (503)',
  'stream-full': 'a full stream (10077)',
  permission: 'a permissions violation',
  'max-payload': 'a max_payload violation',
};

/** Returns a short title of a trip, for lists and the timeline: "orders-api: 2 acks lost". */
export function tripTitle(trip: Trip): string {
  const some = (singular: string, many?: string) =>
    trip.count === 1 ? singular : formatCountOf(trip.count, singular, many);
  switch (trip.kind) {
    case 'program.lose-publish':
      return `${trip.program}: ${some('publish', 'publishes')} lost`;
    case 'program.lose-ack':
      return `${trip.program}: ${some('ack')} lost`;
    case 'program.delay-ack':
      return `${trip.program}: ${some('ack')} ${formatLength(trip.delayMs)} late`;
    case 'program.lose-delivery':
      return `${trip.program}: ${some('delivery', 'deliveries')} lost`;
    case 'program.lose-delivery-ack':
      return `${trip.program}: ${some('ack of a delivery', 'acks of deliveries')} lost`;
    case 'program.slow-delivery':
      return `${trip.program}: ${some('delivery', 'deliveries')} ${formatLength(trip.delayMs)} late`;
    case 'program.cut':
      return `${trip.program}: cut before ${trip.count === 1 ? 'an ack' : some('ack')}`;
    case 'program.refuse':
      return `${trip.program}: publishes refused`;
  }
}

/** Returns the proof of a trip as text: its effect, and the messages that it hit. */
export function tripEvidence(trip: Trip, { count, hits }: TripState): string {
  if (count === 0) return `No message of ${trip.program} came that this fault hits.`;
  const named = hits.slice(0, NAMED_HITS).map(formatMessage).join('; ');
  const more = count > NAMED_HITS ? `; and ${formatCount(count - NAMED_HITS)} more` : '';
  return `${deedOf(trip)} ${named}${more}.`;
}

/** Describes a message for the user: "orders.created (ORDERS #41, Nats-Msg-Id order-41, 23 B)". */
export function formatMessage({ subject, stream, sequence, id, size }: Omit<Hit, 'at' | 'consumer'>): string {
  const facts = [
    ...(stream === null || sequence === null ? [] : [`${stream} #${sequence}`]),
    id === null ? 'no Nats-Msg-Id' : `Nats-Msg-Id ${id}`,
    formatBytes(size),
  ];
  return `${subject} (${facts.join(', ')})`;
}

function deedOf(trip: Trip): string {
  switch (trip.kind) {
    case 'program.lose-publish':
      return 'The link did not pass on';
    case 'program.lose-ack':
      return 'The link dropped the ack of the stream for';
    case 'program.delay-ack':
      return `For ${formatLength(trip.delayMs)}, the link held the ack of the stream for`;
    case 'program.lose-delivery':
      return 'The link did not deliver';
    case 'program.lose-delivery-ack':
      return 'The link dropped the ack of the program for';
    case 'program.slow-delivery':
      return `For ${formatLength(trip.delayMs)}, the link held`;
    case 'program.cut':
      return 'The link reset the connection in place of the ack for';
    case 'program.refuse':
      return `The link answered with ${REFUSAL_LABELS[trip.how]} to`;
  }
}
