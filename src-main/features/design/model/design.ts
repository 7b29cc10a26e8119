import { z } from 'zod';
import { ErrorValue } from '#domain/error-value.ts';
import { NodeName } from '#domain/lab/node.ts';

/** The name of a design's file without its extension: lower-case letters, digits and hyphens. */
export const DesignId = z.string().regex(/^[a-z0-9][a-z0-9-]{0,60}$/, 'a name of small letters, digits and hyphens');

export const DesignFile = z.object({
  id: z.string(),
  bytes: z.number().int(),
  /** Estimated number of subjects, without reading the whole file. */
  subjects: z.number().int(),
  /** When the file was last changed, in milliseconds since the epoch. */
  changedAt: z.number(),
  /** The file's version, the same value that `design.read` returns. It is missing in older recordings. */
  version: z.string().optional(),
});
export type DesignFile = z.infer<typeof DesignFile>;

/** The maximum length of design text in one call. A longer text is sent in several calls. */
export const DESIGN_PART = 200_000;

/** Replaces a part of a text. Positions are in UTF-16 units. */
export const TextEdit = z.object({
  from: z.number().int().min(0),
  remove: z.number().int().min(0),
  insert: z.string().max(DESIGN_PART),
});
export type TextEdit = z.infer<typeof TextEdit>;

/** A design, given by the id of a saved design or as text. */
export const DesignSource = z.union([z.object({ id: DesignId }), z.object({ text: z.string().max(900_000) })]);
export type DesignSource = z.infer<typeof DesignSource>;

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
  /** A field of the design that was not compared, and why. */
  skipped: z.string().optional(),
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

export const DesignTraffic = z.object({
  at: z.enum(['off', 'on']),
  /** The share of messages that were examined; the others were only counted. 1 means all. */
  sampled: z.number(),
  perSecond: z.number(),
  /** Planned subjects that have traffic. */
  rates: z.array(z.object({ subject: z.string(), perSecond: z.number() })),
  /** Some of the subjects with traffic that are not in the plan, busiest first. */
  unplanned: z.array(z.object({ subject: z.string(), perSecond: z.number() })),
});
export type DesignTraffic = z.infer<typeof DesignTraffic>;

export const ServerAnswer = z.object({
  subject: z.string(),
  /** Streams that store the subject, from the JetStream API. */
  streams: z.array(z.string()),
  /**
   * The subscriptions that would receive the subject, from each node's /subsz. `null` for a subject with wildcards,
   * which the server cannot test.
   */
  subscriptions: z
    .array(z.object({ node: NodeName, subject: z.string(), queue: z.string().nullable(), client: z.string() }))
    .nullable(),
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
