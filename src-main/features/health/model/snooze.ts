import { z } from 'zod';
import { ConnectionId } from '#basics/nats/connection.ts';
import { Asset } from '#features/diagnosis/model/asset.ts';
import { keyOf, type HealthFinding } from './report.ts';

/** A finding for which the user has turned notifications off. */
export const Snooze = z.object({
  /** The cluster of the finding; `null` for the lab. */
  site: ConnectionId.nullable(),
  code: z.string(),
  about: Asset,
  /** The finding's `cause` text, so that the user can recognise the snooze after the finding has ended. */
  cause: z.string(),
  /** When the snooze ends, in milliseconds since the epoch; `null` for never. */
  until: z.number().nullable(),
});
export type Snooze = z.infer<typeof Snooze>;

/** Returns the finding's snooze, if it has one that has not ended. */
export function snoozeOf(finding: HealthFinding, snoozes: readonly Snooze[], now: number): Snooze | undefined {
  return snoozes.find((snooze) => isOn(snooze, now) && keyOf(snooze) === keyOf(finding));
}

export function isOn({ until }: Pick<Snooze, 'until'>, now: number): boolean {
  return until === null || until > now;
}
