import { z } from 'zod';
import type { Ledger } from '../../program/model/ledger.ts';

/** A message as it is stored in its stream. */
export interface StoredEntry {
  sequence: number;
  at: number;
  subject: string;
  id: string | null;
  print: number;
}

/** The newest part of a stream, read from its leader. */
export interface StreamReading {
  name: string;
  subjects: string[];
  lastSequence: number;
  /** The sequence after which Jetlab began to read the stream. `entries` has every message with a higher sequence. */
  after: number;
  /** Whether the reading goes back far enough to cover every message published in the judged period. */
  reachesBack: boolean;
  /** Oldest first. */
  entries: StoredEntry[];
}

export interface ConsumerReading {
  stream: string;
  name: string;
  ackPolicy: string;
  ackWaitMs: number;
  /** -1 for no limit. */
  maxDeliver: number;
  filters: string[];
  /** The consumer's ack floor: the stream sequence up to which no message awaits delivery or an ack. */
  ackFloor: number;
}

/**
 * Says which programs and which period to judge. The verdict compares the programs' recorded traffic with the streams.
 * Times are milliseconds since the epoch.
 */
export const Question = z.object({
  programs: z.array(z.string()).max(200),
  /** The start of the judged period. Only messages that were first sent or delivered in this period count. */
  from: z.number(),
  to: z.number(),
  /** How long a program may take to retry a message. After that, the program is taken to have given up on it. */
  patienceMs: z.number().min(0),
  /**
   * When Jetlab killed a process of the programs. Messages sent just before the kill are judged differently, because
   * the process had no chance to retry them.
   */
  killedAt: z.number().optional(),
  /** The times of all kills, including those before and after `killedAt`. */
  kills: z.array(z.number()).max(1_000).optional(),
  /**
   * The times at which the programs were restarted. A publish after a restart does not count as a retry of an equal
   * publish before the restart.
   */
  starts: z.array(z.number()).max(1_000).optional(),
  /**
   * When Jetlab stalled one of two instances of the program. Only after this time does Jetlab check whether one
   * instance overwrites the lease (a KV key) of the other.
   */
  stalledAt: z.number().optional(),
  /**
   * The start and end of each failed call that a caller made to the program. A publish that failed during such a call
   * does not count as lost, because the caller knows of the failure.
   */
  failedCalls: z
    .array(z.object({ from: z.number(), to: z.number() }))
    .max(10_000)
    .optional(),
  /**
   * True if the programs get their work from callers and `failedCalls` lists every failed call. A publisher that is
   * killed must then, after its restart, still send the message of each call that succeeded.
   */
  hasCallers: z.boolean().optional(),
  /** The time from which traffic is used to learn the programs' usual behaviour. The default is 5 s before `from`. */
  since: z.number().optional(),
});
export type Question = z.infer<typeof Question>;

/** Whether a time lies in the judged period. */
export function isInPeriod(at: number, { from, to }: Pick<Question, 'from' | 'to'>): boolean {
  return at >= from && at <= to;
}

/** The first time after `at` at which Jetlab killed a process of the programs. */
export function killAfter(at: number, { killedAt, kills = [] }: Pick<Question, 'killedAt' | 'kills'>): number | null {
  const later = [...kills, killedAt ?? 0].filter((kill) => kill > at);
  return later.length === 0 ? null : Math.min(...later);
}

/**
 * How long Jetlab waits by default for a program to retry a message. Most clients wait 5 s for an ack, and then a
 * moment before they try again.
 */
export const DEFAULT_PATIENCE_MS = 8_000;

/**
 * How long a stream may stay unreadable after a fault. An election takes up to 9 s, and twice that after a split vote.
 */
export const READABLE_MS = 25_000;

/**
 * Everything that a verdict is computed from: the programs' recorded traffic (`ledger`), and the state of the streams
 * and consumers.
 */
export interface Evidence extends Question {
  /** When Jetlab read the ledger. The streams were read afterwards. */
  now: number;
  /** The recorded traffic of all programs. It begins a while before the judged period. */
  ledger: Ledger;
  streams: StreamReading[];
  /** The consumers that still exist. */
  consumers: ConsumerReading[];
  /** For each stream that could not be read, the reason. */
  unread: string[];
}
