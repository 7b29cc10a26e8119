import { z } from 'zod';

/** Why a message schedule will never fire, or is at risk of never firing. */
export const ScheduleLoss = z.object({
  cause: z.enum(['expires', 'acked', 'no-interest', 'overwritten']),
  /**
   * `critical` if the schedule will certainly not fire, and `warning` if it is at risk. `info` if it is at risk, but
   * the stream's consumers seem to be set up to keep it stored.
   */
  severity: z.enum(['critical', 'warning', 'info']),
  /** A sentence about the schedule: "It will not fire: …". */
  text: z.string(),
  /** Advice on how to prevent the loss, as a sentence without a full stop. */
  remedy: z.string(),
});
export type ScheduleLoss = z.infer<typeof ScheduleLoss>;

/** A schedule: a stored message that makes its stream publish a message later, either once or repeatedly. */
export const PendingSchedule = z.object({
  /** The subject of the schedule itself, which identifies it. */
  subject: z.string(),
  seq: z.number(),
  /** The header `Nats-Schedule`: `@at …`, `@every …` or a cron line. */
  schedule: z.string(),
  /** The subject on which the stream publishes. */
  target: z.string(),
  /** When it is due next, in milliseconds since the epoch; `null` if it has ended, or Jetlab cannot compute that. */
  nextAt: z.number().nullable(),
  loss: ScheduleLoss.nullable(),
});
export type PendingSchedule = z.infer<typeof PendingSchedule>;

/** Formats when a schedule fires next: a time, "never" or "not known". */
export function formatNext({ nextAt, loss }: PendingSchedule, formatTime: (at: number) => string): string {
  if (loss?.severity === 'critical') return 'never';
  return nextAt === null ? 'not known' : formatTime(nextAt);
}
