import { z } from 'zod';

/** A time in which publishes of a program had no ack, or its connection was broken. */
export const ProgramGap = z.object({
  startedAt: z.number(),
  /** When the program had an ack, a message or a connection again. `null` while it lasts. */
  endedAt: z.number().nullable(),
  /** Publishes that had no answer within a second, or were refused. */
  publishes: z.number(),
  /** Connections that ended without the program's doing. */
  broken: z.number(),
});
export type ProgramGap = z.infer<typeof ProgramGap>;

const Counts = z.object({
  /** Messages that it sent, without requests to the JetStream API, acks and answers. Each attempt counts. */
  published: z.number(),
  /** Acks of streams and answers of services that reached it. */
  answered: z.number(),
  refused: z.number(),
  /** Messages of consumers that reached it. */
  taken: z.number(),
  /** Its acks for these. */
  acked: z.number(),
});
export type Counts = z.infer<typeof Counts>;

/** All connections to the lab with one name, as their client links hear them. */
export const Program = z.object({
  /** From CONNECT. Without one, the language: "unnamed nats.js". */
  name: z.string(),
  /** As the client library calls itself: `nats.js`, `python3`, `go`. */
  language: z.string().nullable(),
  version: z.string().nullable(),
  /** One entry for each open connection. */
  nodes: z.array(z.string()),
  /** When its newest connection began. */
  connectedAt: z.number(),
  /** Why Jetlab hears nothing of it. Then all its counts are unknown. */
  notWatched: z.string().nullable(),
  /** Since the watch began. */
  total: Counts,
  /** In the last second; `null` during the first one. */
  perSecond: Counts.nullable(),
  /** From a publish to its answer, in the last second. */
  answerMs: z.object({ median: z.number(), worst: z.number() }).nullable(),
  /** New connections after one had broken. */
  reconnects: z.number(),
  /** Where it publishes, and what it asks for messages: the latest 20 of each. */
  subjects: z.array(z.string()),
  streams: z.array(z.string()),
  consumers: z.array(z.object({ stream: z.string(), name: z.string() })),
  /** The latest ones, oldest first. */
  gaps: z.array(ProgramGap),
});
export type Program = z.infer<typeof Program>;

/** A program as the host shows it. */
export const WatchedProgram = Program.extend({
  /** What its latest gap did to its messages, as sentences. */
  story: z.string().nullable(),
});
export type WatchedProgram = z.infer<typeof WatchedProgram>;
