import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { Inference } from '../reports.ts';

const sinceEpoch = z.number().describe('milliseconds since the epoch');
const count = z.number().nonnegative();

/** The state of Jetlab's watch on the traffic of a cluster. */
export const TrafficWatch = z.discriminatedUnion('at', [
  z.object({ at: z.literal('idle') }),
  z.object({
    at: z.enum(['running', 'ended']),
    /** The pattern of subjects; `>` for all. */
    subject: z.string(),
    startedAt: sinceEpoch,
    /** When the watch stops by itself. */
    until: sinceEpoch,
    endedAt: sinceEpoch.nullable(),
    messages: count,
    /**
     * The share of the time during which Jetlab listened. In a busy cluster it listens for only a part of each
     * interval.
     */
    share: z.number(),
    error: ErrorValue.nullable(),
    /** Says why the result could not be saved in the workspace. */
    unsaved: z.string().optional(),
  }),
]);
export type TrafficWatch = z.infer<typeof TrafficWatch>;

/** The observed traffic on one subject, with placeholders for ids. */
export const TrafficRow = z.object({
  subject: z.string(),
  /** The number of observed messages. The real number is higher if Jetlab did not listen all the time. */
  messages: count,
  perSecond: count,
  /** Bytes of a payload on average. */
  size: count,
  /** The kinds of payloads seen, such as "JSON" or "text, empty"; `null` if Jetlab received no message. */
  form: z.string().nullable(),
  /** A JSON Schema that fits the payloads. */
  schema: z.record(z.string(), z.unknown()).nullable(),
  publishers: z.array(z.string()),
  subscribers: z.array(z.string()),
});
export type TrafficRow = z.infer<typeof TrafficRow>;

export const TrafficReport = z.object({
  rows: z.array(
    TrafficRow.extend({
      isPlanned: z.boolean().nullable().describe('`null` without a plan'),
      /**
       * Sentences about what was observed on a planned subject but is missing from the design, such as a client or a
       * field.
       */
      news: z.array(z.string()),
    }),
  ),
  /** The planned subjects on which no message was observed. */
  silent: z.array(z.string()),
  /** The number of messages that are in no row, because Jetlab had reached its limit of remembered subjects. */
  left: count,
  /**
   * Whether the servers report who publishes. Likewise, `knowsSubscribers` is true if Jetlab's login may list the
   * subscribers.
   */
  knowsPublishers: z.boolean(),
  knowsSubscribers: z.boolean(),
  /** The text of a design that describes the observed subjects and the cluster's current streams and consumers. */
  text: z.string(),
  inferences: z.array(Inference),
});
export type TrafficReport = z.infer<typeof TrafficReport>;
