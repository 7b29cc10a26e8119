import { z } from 'zod';

/** An event that will delete a message. */
export const End = z.object({
  by: z.enum([
    'ttl',
    'max-age',
    'schedule',
    'max-msgs',
    'max-bytes',
    'max-msgs-per-subject',
    'ack',
    'no-interest',
    'rollup',
    'delete',
    'purge',
  ]),
  /** When the message is deleted, in milliseconds since the epoch; `null` if that does not depend on time. */
  at: z.number().nullable(),
  /**
   * How many more messages must arrive before the message is deleted; `null` if that does not depend on a count, or the
   * count is unknown.
   */
  after: z.number().nullable(),
  /** A sentence that describes the deletion for the user. */
  text: z.string(),
});
export type End = z.infer<typeof End>;

/** What keeps a message in its stream, and what will delete it. */
export const Retention = z.object({
  stream: z.string(),
  seq: z.number(),
  /** Empty if Jetlab could not read it. */
  subject: z.string(),
  /** When the figures were read. */
  at: z.number(),
  keeps: z.array(z.string()),
  /**
   * The events that delete the message: automatic ones first, the soonest at the top. A change of the stream's
   * settings, or the loss of its storage, can delete it too.
   */
  ends: z.array(End),
  /** Set if the stream or the message could not be read. `keeps` then says why, and `ends` is empty. */
  isUnchecked: z.literal(true).optional(),
});
export type Retention = z.infer<typeof Retention>;
