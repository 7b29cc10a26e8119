import { z } from 'zod';
import { Through } from './balance.ts';

const count = z.number().int();

/** The median and the 99th percentile of a time, in milliseconds. Both can be up to 2.2 % too high. */
export const Spread = z.object({ median: z.number(), p99: z.number() });
export type Spread = z.infer<typeof Spread>;

/**
 * How one reader keeps up with one of its lines. Times are `null` until it has handled a message, and while it or its
 * input is stopped.
 */
export const Stage = z.object({
  /** The key of its row in the balance. */
  row: z.string(),
  service: z.string(),
  through: Through,
  /** The consumer as the design names it. With `per_instance`, several stages have the same. */
  consumer: z.string().nullable(),
  subjects: z.array(z.string()),
  /** From the publish until the reader begins the attempt that succeeds. */
  waitMs: Spread.nullable(),
  /** From then until it has done its work, with its requests. */
  workMs: Spread.nullable(),
  /** The age of the oldest waiting message while the reader handles none. Its times are `null` then. */
  stalledMs: z.number().nullable(),
  /** The messages that wait, without those that the reader works on. */
  backlog: count,
  /** These three are of the last 5 s in which the publishers ran. The growth is negative while a backlog drains. */
  arrivingPerSecond: z.number(),
  handledPerSecond: z.number(),
  growthPerSecond: z.number(),
  /** When a backlog that drains will be gone. For any other, how long it would take if the publishers stopped. */
  drainMs: z.number().nullable(),
  instances: count,
  /** How many instances of the service keep up with all its lines; `null` if unknown, or if no number does. */
  instancesNeeded: count.nullable(),
});
export type Stage = z.infer<typeof Stage>;

/** The time from a first message until a service has handled a last one that it caused. */
export const Way = z.object({
  subject: z.string(),
  /** The publisher of the first message; `null` for Jetlab. */
  from: z.string().nullable(),
  to: z.string(),
  /** Whether a handler of the design lies on it. */
  isChain: z.boolean(),
  count,
  totalMs: Spread,
  waitMs: Spread,
  workMs: Spread,
  /** The row of the balance on which most messages waited longest. */
  waitsAt: z.string(),
});
export type Way = z.infer<typeof Way>;

/** What the callers of one request subject have got. */
export const Requests = z.object({
  subject: z.string(),
  timeoutMs: z.number(),
  answered: count,
  /** Those that got an error, or "no responders". */
  failed: count,
  timedOut: count,
  /** Those of `timedOut` that a running replier still held. 0 for a loss-tolerant subject. */
  tooSlow: count,
  replyMs: Spread.nullable(),
});
export type Requests = z.infer<typeof Requests>;

/** How a subject has kept its `within`. */
export const TimeLimit = z.object({
  subject: z.string(),
  withinMs: z.number(),
  /** Its messages of which something was handled later, or is lost. At the end, also if it has waited longer. */
  late: count,
  /** At the end, without those that still wait within the limit. */
  of: count,
});
export type TimeLimit = z.infer<typeof TimeLimit>;

/** The times that Play measures: of the last seconds while it plays, and of the whole run at its end. */
export const PlayTimes = z.object({
  stages: z.array(Stage),
  /** The slowest first. */
  ways: z.array(Way),
  requests: z.array(Requests),
  limits: z.array(TimeLimit),
});
export type PlayTimes = z.infer<typeof PlayTimes>;

export const NO_TIMES: PlayTimes = { stages: [], ways: [], requests: [], limits: [] };
