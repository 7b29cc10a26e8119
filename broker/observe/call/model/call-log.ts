import { z } from 'zod';
import { Call, CallKind, CallOutcome } from './call.ts';

export const DEFAULT_LOG_MB = 64;

export const LogSettings = z.object({ isOn: z.boolean(), megabytes: z.number().int().min(1).max(512) });
export type LogSettings = z.infer<typeof LogSettings>;

const text = z.string().min(1).max(1_000);

/** Chooses calls. A call must meet all conditions. */
export const CallFilter = z.object({
  /** The name in the log. "unnamed nats.js" also means each "unnamed nats.js 7". */
  program: text.optional(),
  /** A subject, which can have wildcards. */
  subject: text.optional(),
  /** Text in the row, its headers or its payloads, in any letter case. */
  search: text.optional(),
  kind: CallKind.optional(),
  outcome: CallOutcome.optional(),
  errors: z.boolean().optional(),
  /** Milliseconds since the epoch. */
  since: z.number().optional(),
  /** Includes the folded calls. */
  all: z.boolean().optional(),
  /** Only these calls, such as the evidence of a mistake. */
  ids: z.array(z.number()).max(100).optional(),
  /** Only calls up to this id, so that a paused list does not grow. */
  untilId: z.number().optional(),
});
export type CallFilter = z.infer<typeof CallFilter>;

export const MAX_PAGE = 10_000;

export const CallQuery = z.object({
  filter: CallFilter,
  /** The place of the first call among all that match. Without it, the page has the newest calls. */
  offset: z.number().int().min(0).optional(),
  limit: z.number().int().min(0).max(MAX_PAGE),
  /** Only calls whose last change came after the first `version` of the log, and not after the second. */
  changed: z.tuple([z.number(), z.number()]).optional(),
});
export type CallQuery = z.infer<typeof CallQuery>;

export const CallPage = z.object({
  /** Oldest first. */
  calls: z.array(Call),
  offset: z.number(),
  /** How many calls match. */
  total: z.number(),
  /** Grows with each change of the log. */
  version: z.number(),
});
export type CallPage = z.infer<typeof CallPage>;

/** A program as the call log knows it. It stays listed after it has ended, as long as the log has calls of it. */
export const Caller = z.object({
  name: z.string(),
  language: z.string().nullable(),
  version: z.string().nullable(),
  /** The node of each open connection. */
  nodes: z.array(z.string()),
  /** When its last connection ended; `null` while one is open. */
  endedAt: z.number().nullable(),
  /** Whether its connection has no name of its own, so that it can be given one. */
  isUnnamed: z.boolean(),
  /** Why the log cannot read its calls; `null` if it can. */
  unreadable: z.string().nullable(),
  /** Its calls in the log, without the folded ones. */
  calls: z.number(),
  /** How many of these are errors or warnings. */
  errors: z.number(),
  /** The log has dropped its calls up to this time to make room; `null` if it has all. */
  droppedUntil: z.number().nullable(),
  /** The messages that came too fast to be recorded. A row `skipped` has their time. */
  skipped: z.number(),
});
export type Caller = z.infer<typeof Caller>;

export const CallMistakeKind = z.enum([
  'no-responders',
  'not-received',
  'api-refused',
  'duplicates',
  'consumer-per-message',
  'info-per-message',
  'connection-per-message',
  'outlasts-ack-wait',
  'nak-without-delay',
]);
export type CallMistakeKind = z.infer<typeof CallMistakeKind>;

/** A mistake that the calls of a program show. */
export const CallMistake = z.object({
  kind: CallMistakeKind,
  program: z.string(),
  /** The subject, stream or consumer that it is about. */
  target: z.string(),
  /** How many calls show it. */
  count: z.number(),
  text: z.string(),
  advice: z.string(),
  /** The latest of these calls. */
  calls: z.array(Call),
});
export type CallMistake = z.infer<typeof CallMistake>;

export const LogOverview = LogSettings.extend({
  /** When the log began to record. */
  since: z.number(),
  /** The memory that it uses. */
  bytes: z.number(),
  /** The id of the newest call. */
  lastId: z.number(),
  /** How many calls are folded. */
  folded: z.number(),
  programs: z.array(Caller),
  mistakes: z.array(CallMistake),
});
export type LogOverview = z.infer<typeof LogOverview>;

/** A stream with the subjects that it takes. The log needs them to tell a stored publish from one that nobody got. */
export const StreamSubjects = z.object({
  /** `null` for subjects that are mapped to others. */
  name: z.string().nullable(),
  /** The id of its account; `null` if that is not known. */
  account: z.string().nullable(),
  subjects: z.array(z.string()),
  createdAt: z.number(),
});
export type StreamSubjects = z.infer<typeof StreamSubjects>;

/** The programs that a name means: "unnamed go" is also each "unnamed go 7". */
export function callersNamed({ programs }: LogOverview, name: string | undefined): Caller[] {
  return programs.filter(
    (each) => name === undefined || each.name === name || (each.isUnnamed && each.name.replace(/ \d+$/, '') === name),
  );
}
