import { z } from 'zod';
import { TraceStart, type ListedTrace } from '#broker/observe/trace/model/trace.ts';

export const CASE_EXTENSION = '.jetlab';
export const MAX_TRACES = 20;

/** The contents of a case, as shown when it is saved and when it is opened. */
export const CaseContents = z.object({
  /** The name of the project. */
  name: z.string().max(200),
  /**
   * The parts of the case with their sizes before compression. `bytes` is `null` if the size is known only after
   * saving.
   */
  parts: z.array(z.object({ what: z.string(), bytes: z.number().nullable() })),
  /** The files of the project. */
  files: z.array(z.object({ path: z.string(), bytes: z.number() })),
  /** The requests that failed an expectation in their last run, with the reasons. */
  failures: z.array(z.object({ path: z.string(), reasons: z.array(z.string()) })),
  /** The traces, each with its payloads: a subject and the start of the payload. Missing if the case has none. */
  traces: z.array(z.object({ title: z.string(), payloads: z.array(z.string()) })).optional(),
  masks: z.array(z.string()),
  /** The locations of values that look like secrets, never the values themselves. */
  secrets: z.array(z.string()),
  /** Sentences for the user about what the case leaves out, and about secrets that it may contain unnoticed. */
  notes: z.array(z.string()),
});
export type CaseContents = z.infer<typeof CaseContents>;

/** The file `case.json` of a case. */
export const CaseAbout = CaseContents.extend({
  jetlab: z.literal('case'),
  version: z.literal(1),
  /** When the case was saved, in milliseconds since the epoch. */
  savedAt: z.number().min(0).max(8.64e15),
});
export type CaseAbout = z.infer<typeof CaseAbout>;

export const CaseWish = z.object({
  /** What to mask in messages: JSONPaths of fields, which begin with `$`, and names of headers. */
  masks: z.array(z.string().trim().min(1).max(500)).max(100).default([]),
  withData: z.boolean().default(true),
  withRecording: z.boolean().default(true),
  traces: z.array(TraceStart).max(MAX_TRACES).default([]),
  /** The `listedAt` of the plan. A trace can grow, and the case leaves out the payloads that the user has not seen listed. */
  listedAt: z.number().optional(),
});
export type CaseWish = z.infer<typeof CaseWish>;

/** The traces that a case takes if the user names none: those that failed or were slow, or else the newest. */
export function notableTraces(listed: readonly ListedTrace[]): TraceStart[] {
  const notable = listed.filter(({ level, isSlow }) => isSlow || level === 'error' || level === 'warning');
  return (notable.length > 0 ? notable : listed).slice(0, MAX_TRACES / 2).map(({ start }) => start);
}

/** The progress of filling a new lab from an opened case, which has the lab's data and a recording. */
export const CaseArrival = z.object({
  savedAt: z.number(),
  isOver: z.boolean(),
  /** The id of the case's recording in this workspace; `null` if it has none. */
  recording: z.string().nullable(),
  /** What could not be put into the lab, as sentences. */
  problems: z.array(z.string()),
});
export type CaseArrival = z.infer<typeof CaseArrival>;
