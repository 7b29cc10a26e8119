import { z } from 'zod';
import type { TraceFacts } from '../../trace/model/facts.ts';

/** Rates and medians are of so many milliseconds before the question. */
export const RECENT_MS = 5_000;

export interface FlowQuery {
  /** The id of the account whose programs count. */
  account: string;
  /** Calls before this time do not count. */
  since: number;
  /** The patterns and the names of services that a design has. What fits one is known by it. */
  patterns: string[];
  services: string[];
  facts: TraceFacts;
}

/** Subjects that differ only in ids or in other values. */
export const SeenPattern = z.object({
  pattern: z.string(),
  /** For each `*`, some of its values, and how many there were. */
  wildcards: z.array(z.object({ values: z.array(z.string()), distinct: z.number() })),
  /** The mean size of a payload in bytes. */
  size: z.number(),
});
export type SeenPattern = z.infer<typeof SeenPattern>;

/** What a program has sent to one subject or bucket, for one of its inputs or by itself. */
export const SeenOutput = z.object({
  verb: z.enum(['requests', 'publishes', 'puts']),
  /** A pattern, or the stream of a bucket. */
  target: z.string(),
  /** The input that caused it, and the evidence in words; `null` if nothing ties it to one. */
  cause: z.object({ input: z.string(), tie: z.string(), perInput: z.number() }).nullable(),
  count: z.number(),
  errors: z.number(),
  perSecond: z.number(),
  /** From its first to its last message; `null` for a single one. */
  meanPerSecond: z.number().nullable(),
  /** The median time until the ack or the reply. */
  tookMs: z.number().nullable(),
});
export type SeenOutput = z.infer<typeof SeenOutput>;

/** A consumer that a program reads. `name` is `null` for temporary ones, which have a new name each time. */
export const SeenConsumer = z.object({
  stream: z.string(),
  name: z.string().nullable(),
  perSecond: z.number(),
  redeliveredPerSecond: z.number(),
  /** The median time from the publish to the first delivery. */
  waitMs: z.number().nullable(),
});
export type SeenConsumer = z.infer<typeof SeenConsumer>;

/** What a program has got on one subject, or from one bucket. */
export const SeenInput = z.object({
  /** A pattern, or the stream of a bucket. */
  input: z.string(),
  isBucket: z.boolean(),
  /** The consumers that have delivered it. */
  consumers: z.array(SeenConsumer.pick({ stream: true, name: true })),
  /** Set if it has come over core NATS. */
  overCore: z.object({ queue: z.string().nullable() }).nullable(),
  /** Its deliveries, and those of them that ended without an ack. */
  count: z.number(),
  failed: z.number(),
  perSecond: z.number(),
  /** The median time from the arrival to the ack or reply, and that of messages which found the program idle. */
  inProgramMs: z.number().nullable(),
  aloneMs: z.number().nullable(),
  /** How many messages at once explain its throughput at that time. */
  atOnce: z.number(),
});
export type SeenInput = z.infer<typeof SeenInput>;

/** The connections of one name, or of names that differ only in a number. */
export const SeenProgram = z.object({
  name: z.string(),
  /** Its names in the call log. */
  callers: z.array(z.string()),
  /** The most connections that it had at one time. */
  instances: z.number(),
  isConnected: z.boolean(),
  /** Its calls with an error or a warning. */
  errors: z.number(),
  consumers: z.array(SeenConsumer),
  inputs: z.array(SeenInput),
  outputs: z.array(SeenOutput),
  /** The buckets from which it has got single keys or objects, by their streams. */
  gets: z.array(z.string()),
});
export type SeenProgram = z.infer<typeof SeenProgram>;

/** The slowest way from a first message to a last program, by the medians of its newest messages. */
export const SeenWay = z.object({
  from: z.string(),
  to: z.string(),
  totalMs: z.number(),
  /** The part of it in which a program had the message. */
  inProgramsMs: z.number(),
  /** The stream with the longest wait. */
  waitsIn: z.string().nullable(),
});
export type SeenWay = z.infer<typeof SeenWay>;

/** Who sends what to whom, and because of what, as the call log has it. */
export const ProgramFlows = z.object({
  programs: z.array(SeenProgram),
  patterns: z.array(SeenPattern),
  way: SeenWay.nullable(),
  /** What may be missing, in sentences. */
  unchecked: z.array(z.string()),
});
export type ProgramFlows = z.infer<typeof ProgramFlows>;
