import { z } from 'zod';

/** How many of a bucket's keys have a value, and how many are deleted. */
export const KeyCounts = z.object({
  /** Keys that have a value. */
  keys: z.number(),
  /** Keys whose newest message is the marker of a delete, a purge or an expiry. */
  markers: z.number(),
  /** Keys whose value has a TTL of its own. Counted only for a diagnosis. */
  expiring: z.number().optional(),
});
export type KeyCounts = z.infer<typeof KeyCounts>;
