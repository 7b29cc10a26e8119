import { z } from 'zod';
import { Actor } from '#broker/cluster/lab/model/node.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';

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
  /** Who saved this version. It is missing if the file was not written by this host. */
  changedBy: Actor.optional(),
  /** Set for a file that was opened in place. */
  path: z.string().optional(),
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

export const DesignTraffic = z.object({
  at: z.enum(['off', 'on']),
  /** The share of the traffic that was examined. 1 means all. */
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
