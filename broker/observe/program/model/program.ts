import { z } from 'zod';

/** A period in which publishes of a program got no ack, or its connection was broken. */
export const ProgramGap = z.object({
  startedAt: z.number(),
  /**
   * When the interruption ended: the program received an ack or a message again, or reconnected. `null` while the
   * interruption lasts.
   */
  endedAt: z.number().nullable(),
  /** Publishes that had no answer within a second, or were refused. */
  publishes: z.number(),
  /** Set if each of these publishes was refused: the subject and the reason of the last, as "orders.new: no responders". */
  refusal: z.string().optional(),
  /** Connections that ended without the program closing them. */
  broken: z.number(),
});
export type ProgramGap = z.infer<typeof ProgramGap>;

const Counts = z.object({
  /**
   * Messages that the program published, not counting JetStream API requests, acks and replies. Each attempt counts.
   */
  published: z.number(),
  /** Stream acks and service replies that reached the program. */
  answered: z.number(),
  refused: z.number(),
  /** Deliveries of consumers that reached the program. */
  taken: z.number(),
  /** The program's acks for these deliveries. */
  acked: z.number(),
});
export type Counts = z.infer<typeof Counts>;

/** A user's program, as the client links observe it: all connections to the lab that have the same connection name. */
export const Program = z.object({
  /** The name from CONNECT. Without a name, it is made from the language: "unnamed nats.js". */
  name: z.string(),
  /** The name that the client library reports: `nats.js`, `python3`, `go`. */
  language: z.string().nullable(),
  version: z.string().nullable(),
  /** The node of each open connection. */
  nodes: z.array(z.string()),
  /** When the program's newest connection was opened. */
  connectedAt: z.number(),
  /**
   * Why Jetlab cannot observe the program's traffic; `null` if it can. If set, all the program's counts are unknown.
   */
  notWatched: z.string().nullable(),
  /** Why no trip can be set for the program; `null` if one can. */
  noTrips: z.string().nullable(),
  /** The counts since Jetlab began to observe the program. */
  total: Counts,
  /** The counts of the last second; `null` during the first second. */
  perSecond: Counts.nullable(),
  /** The time from a publish to its response, in the last second. */
  answerMs: z.object({ median: z.number(), worst: z.number() }).nullable(),
  /** How many times the program reconnected after a broken connection, including while Jetlab was not observing it. */
  reconnects: z.number(),
  /** How many of the `reconnects` happened since Jetlab began to observe the program. */
  observedReconnects: z.number(),
  /**
   * The subjects and streams that the program publishes to, and the consumers that it reads: the latest 20 of
   * each.
   */
  subjects: z.array(z.string()),
  streams: z.array(z.string()),
  consumers: z.array(z.object({ stream: z.string(), name: z.string() })),
  /** The subjects of the latest 20 core subscriptions that Jetlab has seen the program make, without inboxes. */
  subscriptions: z.array(z.string()),
  /**
   * `received`: core messages and requests that reached the program. `replied`: its replies to those requests.
   * `rejected`: its naks and terms of deliveries.
   */
  other: z.object({ received: z.number(), replied: z.number(), rejected: z.number() }),
  /** The same for the last second; `null` during the first second. */
  otherPerSecond: z.object({ received: z.number(), replied: z.number() }).nullable(),
  /** The latest periods without acks or without a connection, oldest first. */
  gaps: z.array(ProgramGap),
});
export type Program = z.infer<typeof Program>;

/** A program as the host reports it to windows and commands. */
export const WatchedProgram = Program.extend({
  /** Sentences on what the latest interruption (see `gaps`) did to the program's messages. */
  story: z.string().nullable(),
});
export type WatchedProgram = z.infer<typeof WatchedProgram>;
