import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';

const sinceEpoch = z.number().describe('milliseconds since the epoch');

const AssetKind = z.enum(['stream', 'consumer', 'mapping', 'role']);

export const DesignDifference = z.object({
  kind: AssetKind,
  /** The name of the stream (`ORDERS`), consumer (`ORDERS/billing`) or role, or the subject of the mapping. */
  name: z.string(),
  /** `silent` means that the asset's servers do not answer, so Jetlab cannot compare the asset with the design. */
  state: z.enum(['plan-only', 'live-only', 'differs', 'same', 'silent']),
  fields: z.array(
    z.object({
      field: z.string(),
      plan: z.unknown(),
      live: z.unknown(),
      /** Why the server refuses the change. */
      refused: z.string().nullable(),
      /** What the change deletes. */
      loses: z.string().nullable(),
    }),
  ),
  /** What was not compared, and why. */
  skipped: z.string().optional(),
  /** The values that an apply keeps, because the design leaves them out. */
  kept: z.record(z.string(), z.unknown()).optional(),
});

export const DesignStep = z.object({
  id: z.string(),
  kind: z.enum([...AssetKind.options, 'account']),
  name: z.string(),
  does: z.enum(['create', 'update', 'delete', 'reload']),
  title: z.string(),
  refused: z.array(z.string()),
  loses: z.array(z.string()),
  /** Why Jetlab cannot undo the step after a later failure; `null` if it can. */
  irreversible: z.string().nullable(),
});
export type DesignStep = z.infer<typeof DesignStep>;

/** Identifies planned steps. A command that gets it runs no other steps. */
export const StepsDigest = z.string().max(100);

/** Subjects of a stream that a mapping redirects to subjects that no stream stores. */
export const MappedAway = z.object({
  stream: z.string(),
  subject: z.string(),
  to: z.string(),
  share: z.number().describe('percent of the messages'),
});
export type MappedAway = z.infer<typeof MappedAway>;

/** The result of an apply. `rolled-back`: a step failed, and Jetlab undid the earlier ones. */
export const ApplyReport = z.object({
  outcome: z.enum(['nothing-to-do', 'applied', 'refused', 'rolled-back', 'half']),
  steps: z.array(
    DesignStep.extend({
      state: z.enum(['done', 'failed', 'not-done', 'undone', 'undo-failed']),
      error: ErrorValue.nullable(),
      tookMs: z.number().nullable(),
    }),
  ),
});
export type ApplyReport = z.infer<typeof ApplyReport>;

export const Inference = z.object({
  /** The observed subjects that contain the suggested placeholder, as a pattern such as `orders.*.created`. */
  path: z.string(),
  name: z.string(),
  type: z.enum(['enum', 'string', 'slug', 'integer', 'uuid', 'date', 'pattern']),
  /** Some of the values that were observed for the token. */
  values: z.array(z.string()),
  distinct: z.number().int(),
  /** Why Jetlab suggests a placeholder. */
  because: z.string(),
});

export const Simulation = z.discriminatedUnion('at', [
  z.object({ at: z.literal('idle') }),
  z.object({
    at: z.enum(['running', 'ended']),
    startedAt: sinceEpoch,
    endedAt: sinceEpoch.nullable(),
    /** The simulation publishes at the design's planned rates, multiplied by this factor. */
    factor: z.number(),
    wantedPerSecond: z.number(),
    perSecond: z.number(),
    published: z.number().int(),
    /** The number of published messages for each planned subject. */
    subjects: z.array(z.object({ subject: z.string(), published: z.number().int() })),
    failure: z.string().nullable(),
  }),
]);
export type Simulation = z.infer<typeof Simulation>;
