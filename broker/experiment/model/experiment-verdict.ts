import { z } from 'zod';

/**
 * The outcome of an experiment's run.
 *
 * - `pass`: every invariant holds, and at least one fault was proved.
 * - `fail`: an invariant is violated.
 * - `invalid`: the run cannot be trusted, for example because a fault has no proof, the machine slept, or an operation
 *   has no outcome.
 * - `inconclusive`: there is no violation, but Jetlab could not read everything.
 */
export const VerdictWord = z.enum(['pass', 'fail', 'invalid', 'inconclusive']);
export type VerdictWord = z.infer<typeof VerdictWord>;

/** The result of one invariant for a run. */
export const InvariantResult = z.object({
  id: z.string(),
  title: z.string(),
  /**
   * What the invariant checks. `safety`: the data. `limit`: a time limit of the experiment. `validity`: whether the run
   * itself can be trusted.
   */
  kind: z.enum(['safety', 'limit', 'validity']),
  state: z.enum(['holds', 'violated', 'unknown', 'not-asked']),
  text: z.string(),
  /** The first 50 of the affected messages, faults or replicas. `count` is their total number. */
  named: z.array(z.string()),
  count: z.number().int(),
});
export type InvariantResult = z.infer<typeof InvariantResult>;

export const VerdictFigures = z.object({
  attempted: z.number().int(),
  acked: z.number().int(),
  refused: z.number().int(),
  indeterminate: z.number().int(),
  /** How many messages with an unknown publish outcome are in the stream; `null` if Jetlab did not read the stream. */
  indeterminateStored: z.number().int().nullable(),
  /** How many acked messages are missing from the stream; `null` if Jetlab did not read the stream. */
  lost: z.number().int().nullable(),
  /** Messages with the same id that are stored twice; `null` if Jetlab did not read the stream. */
  duplicated: z.number().int().nullable(),
  /** The longest time without an ack while messages waited, in milliseconds. */
  unavailableMs: z.number(),
  /** Acked messages that needed more than one attempt. */
  retriedThenAcked: z.number().int(),
});
export type VerdictFigures = z.infer<typeof VerdictFigures>;

export const Verdict = z.object({
  word: VerdictWord,
  /** The reason for the verdict in one sentence. */
  because: z.string(),
  /** One result for each invariant. Reports and `--json` use this field name. */
  findings: z.array(InvariantResult),
  figures: VerdictFigures,
  /** What this run does not prove, in sentences. */
  cannotSay: z.array(z.string()),
});
export type Verdict = z.infer<typeof Verdict>;
