import { z } from 'zod';
import { Level, CallOutcome } from '../../call/model/call.ts';

/** A trace with more spans is cut. */
export const MAX_SPANS = 5_000;

/** The message that a trace is asked about. */
export const TraceStart = z.union([
  /** A call of the call log. */
  z.object({ call: z.number().int() }),
  /** A stored message, or a revision of a key. `account` is the id of the stream's account, if that matters. */
  z.object({ stream: z.string().min(1).max(255), sequence: z.number().int().min(1), account: z.string().optional() }),
  /** The first message on a subject from this time on. It finds what Jetlab has sent itself, past the links. */
  z.object({ subject: z.string().min(1).max(4_096), since: z.number() }),
  /** One of the traces that came with the case from which this lab was opened, from 1 on. */
  z.object({ saved: z.number().int().min(1) }),
]);
export type TraceStart = z.infer<typeof TraceStart>;

/** The evidence that ties a span to the one above it. */
export const Tie = z.object({
  by: z.enum(['sequence', 'reply subject', 'traceparent', 'same message', 'same id', 'time']),
  /** Where the message has the id, if an id ties it. */
  where: z.enum(['payload', 'subject', 'key', 'header']).nullable(),
  /**
   * - `known`: the evidence fits this cause, and no other.
   * - `message`: the message is known, but the program had several deliveries of it.
   * - `guess`: another cause is possible. The span and all beneath it stay out of the sentence and the figures.
   */
  certainty: z.enum(['known', 'message', 'guess']),
});
export type Tie = z.infer<typeof Tie>;

/** How a wait has ended or why it goes on, and what did not happen. */
export const Fate = z.enum([
  'waited',
  /** It waits for a consumer that is read. */
  'queued',
  /** It waits for a consumer that nobody reads. */
  'unread',
  'paused',
  'filtered',
  /** The consumer has delivered it `max_deliver` times. */
  'given-up',
  /** The stream removed it before the consumer delivered it. */
  'removed',
  'no-consumer',
  /** It has happened, or may have, where the log cannot see it. */
  'unseen',
  /** The trace was cut here. */
  'cut',
]);
export type Fate = z.infer<typeof Fate>;

/** One row of a trace. */
export const Span = z.object({
  /** Its place in `spans`. */
  id: z.number(),
  /** The span that caused it; `null` for a first cause. */
  parent: z.number().nullable(),
  depth: z.number(),
  /**
   * - `send`: a publish, a request or a call to a bucket.
   * - `input`: a message in a program, from its arrival to its answer.
   * - `stored`: a stream has it, and no program's publish put it there: a copy, or a message from outside the links.
   * - `wait`: no program has it.
   * - `absence`: something did not happen, or is not in the log.
   */
  kind: z.enum(['send', 'input', 'stored', 'wait', 'absence']),
  program: z.string().nullable(),
  /** "publish", "delivery 2", "waits in". */
  name: z.string(),
  /** A subject, key, stream or consumer; can be empty. */
  target: z.string(),
  /** The subject of the message at this point. */
  subject: z.string(),
  /** Milliseconds since the epoch. */
  at: z.number(),
  /** `null` while it goes on. */
  endedAt: z.number().nullable(),
  outcome: z.union([CallOutcome, Fate]),
  level: Level,
  /** The outcome in words: "stored ORDERS #3", "nak 300 ms". */
  result: z.string(),
  tie: Tie.nullable(),
  /** Whether it is in the sentence and the figures: no guess lies between it and the message that was asked about. */
  isCounted: z.boolean(),
  /** Its id in the call log. */
  call: z.number().nullable(),
  node: z.string().nullable(),
  stream: z.string().nullable(),
  sequence: z.number().nullable(),
  consumer: z.string().nullable(),
  /** 1 for the first delivery of a message. */
  delivery: z.number().nullable(),
  /** In a saved trace, which has no call log: the headers, and the start of the payload in base64 unless it is left out. */
  message: z.object({ headers: z.string(), payload: z.string().nullable() }).optional(),
});
export type Span = z.infer<typeof Span>;

/** A fault, or a time in which a stream or consumer had no leader. */
export const Incident = z.object({
  kind: z.enum(['fault', 'no-leader']),
  /** "n2 killed by you", "PAYMENTS/pack had no leader". */
  title: z.string(),
  at: z.number(),
  /** `null` while it goes on. */
  endedAt: z.number().nullable(),
  /** How it ended: "n1 leads, term 2". */
  result: z.string(),
  /** Its event on the timeline. */
  event: z.number().nullable(),
  /** The event of the fault that caused it. */
  cause: z.number().nullable(),
  /** The fault as the end of a sentence: "you killed n2". */
  clause: z.string(),
  /** What it is about: a stream, "ORDERS/charge", a program, or nodes. */
  about: z.array(z.string()),
});
export type Incident = z.infer<typeof Incident>;

/** What the call log has of one message's way. */
export const SpanTree = z.object({
  /** What it was asked about: "ORDERS #3". */
  title: z.string(),
  /** The trace id, or else the `Nats-Msg-Id`, of the first message. */
  id: z.string().nullable(),
  /** Each span stands before those that it caused. */
  spans: z.array(Span),
  /** The span that it was asked about. */
  focus: z.number(),
  /** What the trace may lack, in sentences. */
  notes: z.array(z.string()),
  isCut: z.boolean(),
  /** When it was read. Open spans last until then. */
  readAt: z.number(),
});
export type SpanTree = z.infer<typeof SpanTree>;

export const TraceSummary = z.object({
  /** Where the message got to, how long that took, and why. */
  sentence: z.string(),
  level: Level,
  /** Whether a span goes on. */
  isOpen: z.boolean(),
  /** When the first counted span began. */
  at: z.number(),
  /** From `at` to the end of the last counted span. */
  totalMs: z.number(),
  /** The part of `totalMs` in which no program had the message, on its longest way. */
  waitingMs: z.number(),
  programs: z.array(z.string()),
});
export type TraceSummary = z.infer<typeof TraceSummary>;

export const Trace = z.object({ ...SpanTree.shape, ...TraceSummary.shape, incidents: z.array(Incident) });
export type Trace = z.infer<typeof Trace>;

/** A trace in a list. */
export const ListedTrace = TraceSummary.extend({
  start: TraceStart,
  title: z.string(),
  /** The first message: who sent it, and on which subject. */
  program: z.string().nullable(),
  subject: z.string(),
  spans: z.number(),
  /** Whether it took much longer than others that began on such a subject, or over a second. */
  isSlow: z.boolean(),
  /** Whether it is too large for a list, so that sentence and figures are those of its start. */
  isCut: z.boolean(),
});
export type ListedTrace = z.infer<typeof ListedTrace>;

export const TraceQuery = z.object({
  /** Text in a subject, a header or a payload, in any letter case. */
  search: z.string().min(1).max(200).optional(),
});
export type TraceQuery = z.infer<typeof TraceQuery>;

export const TraceList = z.object({
  /** Failed ones first, then slow ones, then the newest. */
  traces: z.array(ListedTrace),
  /** Whether the log has further traces that fit. */
  hasMore: z.boolean(),
});
export type TraceList = z.infer<typeof TraceList>;

/** A tie in words: "sequence", "same id in key", "time only". */
export function describeTie({ by, where, certainty }: Tie): string {
  if (by === 'time') return 'time only';
  const evidence = where === null ? by : `${by} in ${where}`;
  return certainty === 'known' ? evidence : `${evidence}, ${certainty === 'guess' ? 'a guess' : 'delivery guessed'}`;
}

/** What a span is, in one line: "payments delivery 2". */
export function nameOfSpan({ program, name, target }: Span): string {
  return [program, name, target].filter(Boolean).join(' ');
}
