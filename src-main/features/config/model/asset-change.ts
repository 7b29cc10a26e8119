import { z } from 'zod';

/**
 * One difference between what files describe and what a cluster has, and the change that removes it.
 *
 * @public for optional features
 */
export const AssetChange = z.object({
  /** Such as `stream`, `consumer` or `bucket`. */
  kind: z.string(),
  /** `ORDERS`, or `ORDERS/billing` for a consumer. */
  name: z.string(),
  does: z.enum(['create', 'update', 'delete']),
  /** The changed fields, with their old and new values formatted for display: `7 d`, `1 GiB`. */
  fields: z.array(z.object({ field: z.string(), from: z.string(), to: z.string() })),
  /** The reasons why the server would refuse the change. */
  refused: z.array(z.string()),
  /**
   * Set if the asset's configuration in the file is itself invalid, so that deleting and recreating it would fail too.
   */
  isInvalid: z.boolean().optional(),
  /** The stored data that the change deletes. */
  loses: z.array(z.string()),
  /**
   * A sentence that explains why the user must confirm the change by typing the asset's name; `null` if no confirmation
   * is needed.
   */
  question: z.string().nullable(),
  /**
   * The line in the file that declares the asset; `null` if it is unknown, or if the asset was removed from the file.
   */
  line: z.number().int().nullable(),
});
export type AssetChange = z.infer<typeof AssetChange>;

/**
 * The names of the fields that the files set for each asset, keyed by `KIND:NAME`. Jetlab compares this with an earlier
 * version to detect what was removed from a file. That way it can leave alone the assets and fields that applications
 * have created or set.
 *
 * @public for optional features
 */
export const Declared = z.record(z.string(), z.array(z.string()));
export type Declared = z.infer<typeof Declared>;

/**
 * Merges several `Declared` records into one that has all their assets and fields.
 *
 * @public for optional features
 */
export function mergeDeclared(...versions: Declared[]): Declared {
  const merged: Declared = {};
  for (const [id, fields] of versions.flatMap((version) => Object.entries(version)))
    merged[id] = [...new Set([...(merged[id] ?? []), ...fields])];
  return merged;
}

/**
 * Converts a consumer's id to that of its stream: `consumer:ORDERS/billing` becomes `stream:ORDERS`. Returns any other
 * id unchanged.
 *
 * @public for optional features
 */
export function streamOf(id: string): string {
  return id.replace(/^consumer:([^/]*)\/.*/s, 'stream:$1');
}

/**
 * The input of a sync, which changes the lab to match a design file and a list of further streams.
 *
 * @public for optional features
 */
export const SyncSource = z.object({
  /** The design file; `null` to sync only `streams`. */
  file: z.object({ name: z.string(), text: z.string() }).nullable(),
  /**
   * The complete configurations of additional streams, such as those of buckets. If the design has a stream with the
   * same name, the design's stream takes precedence.
   */
  streams: z.array(z.looseObject({ name: z.string() })),
  /** The assets and fields that earlier versions of the design declared. */
  earlier: Declared,
  /**
   * Syncs that were undone up to this time are already accounted for in `earlier`. Pass `undone.until` of the last
   * `SyncPlan`.
   */
  undoneUntil: z.number().default(0),
  /**
   * The account's limit for `max_ack_pending`. This can be a planned limit that the servers do not have yet. It also
   * caps the default value for a consumer.
   */
  maxAckPending: z.number().optional(),
});
export type SyncSource = z.infer<typeof SyncSource>;

/**
 * The changes that a sync would make.
 *
 * @public for optional features
 */
export const SyncPlan = z.object({
  changes: z.array(AssetChange),
  declared: Declared,
  /**
   * Describes the syncs that were undone after `SyncSource.undoneUntil`. `declared` has the assets and fields that the
   * design had declared before those syncs. `until` is the time of the newest undo.
   */
  undone: z.object({ declared: Declared, until: z.number() }),
  /** The streams of the design that did not answer, so that Jetlab could not compare them. */
  silent: z.array(z.string()),
  /** Probable mistakes in the design. */
  remarks: z.array(z.object({ line: z.number().int().nullable(), text: z.string() })),
});
export type SyncPlan = z.infer<typeof SyncPlan>;

/**
 * The result of a sync, which is all or nothing.
 *
 * @public for optional features
 */
export const SyncResult = z.object({
  /** The changes that the server has refused, by `KIND:NAME`. Empty if all were made. */
  failures: z.array(z.object({ id: z.string(), reason: z.string() })),
  /** Whether a failed sync has left changes behind that could not be undone. */
  isPartial: z.boolean(),
  /** Sentences that tell the user how to restore the messages that the sync's updates have deleted. */
  remarks: z.array(z.string()),
});
export type SyncResult = z.infer<typeof SyncResult>;

/**
 * Returns the id of the changed asset, as `KIND:NAME`.
 *
 * @public for optional features
 */
export function idOf({ kind, name }: Pick<AssetChange, 'kind' | 'name'>): string {
  return `${kind}:${name}`;
}

/** The id of the notice about an interrupted sync. It is dismissed when a later project set-up leaves nothing to do. */
export const INTERRUPTED_SYNC = 'interrupted-sync';
