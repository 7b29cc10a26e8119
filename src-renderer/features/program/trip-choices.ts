import type { TripKind } from '#broker/cluster/fault/model/trip.ts';

/**
 * The kinds of trip that a user can choose, in menu order. `of` is what a trip affects, and is the heading of its group
 * in the menu.
 */
export const TRIP_LABELS: Record<TripKind, { label: string; of: 'Publishes' | 'Deliveries' | 'Connection' }> = {
  'program.lose-publish': { label: 'Lose the next publish', of: 'Publishes' },
  'program.lose-ack': { label: 'Store it, and lose its ack', of: 'Publishes' },
  'program.delay-ack': { label: 'Delay its ack', of: 'Publishes' },
  'program.refuse': { label: 'Refuse it', of: 'Publishes' },
  'program.lose-delivery': { label: 'Lose the next delivery', of: 'Deliveries' },
  'program.lose-delivery-ack': { label: 'Deliver it, and lose its ack', of: 'Deliveries' },
  'program.slow-delivery': { label: 'Deliver it slowly', of: 'Deliveries' },
  'program.cut': { label: 'Cut it before the next ack', of: 'Connection' },
};
