import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { Element, NamedGesture } from '../model/canvas/named-gesture.ts';
import {
  ApplyReport,
  DesignDifference,
  DesignFile,
  DesignId,
  DesignSource,
  DesignStep,
  DesignTraffic,
  Inference,
  MappedAway,
  ServerAnswer,
  Simulation,
  TextEdit,
} from '../model/design.ts';
import { FollowedRename } from '../model/rename/rename.ts';

const removals = z.array(z.string()).max(10_000).default([]);

/**
 * The design's environment whose values to use; `null` uses only the values that all environments share. If omitted
 * while the target is the lab, the environment that the design assigns to the lab is used.
 */
const environment = z.string().nullable().optional();

const PlannedAsset = z.object({ name: z.string(), config: z.record(z.string(), z.unknown()) });

export const design = {
  /** The designs of the workspace, the last changed one first. */
  'design.files': topic({ past: 'live', params: z.null(), value: z.array(DesignFile) }),
  /** Reads the text of a design. `version` identifies that text; pass it as `base` to `design.save`. */
  'design.read': command({
    effect: 'local',
    input: z.object({ id: DesignId }),
    output: z.object({ text: z.string(), version: z.string() }),
  }),
  /**
   * Saves an edit of a design's file atomically. `base` is the version that the edit refers to; `null` for a new file.
   * A long text is sent as several edits: while `more` is set, the host only collects them, and returns the version
   * `null`.
   */
  'design.save': command({
    effect: 'local',
    input: z.object({ id: DesignId, base: z.string().nullable(), edit: TextEdit, more: z.boolean().default(false) }),
    output: z.object({ version: z.string().nullable() }),
  }),
  'design.rename': command({ effect: 'local', input: z.object({ id: DesignId, to: DesignId }), output: z.null() }),
  /** Removes a design. Its file is kept in the workspace's folder of removed designs. */
  'design.remove': command({
    effect: 'local',
    input: z.object({ id: DesignId }),
    output: z.object({ text: z.string() }),
  }),
  /**
   * Edits a saved design by applying canvas gestures, either all of them or none. Skips a gesture whose result the
   * design already has.
   */
  'design.draw': command({
    effect: 'local',
    input: z.object({ id: DesignId, gestures: z.array(NamedGesture).max(100) }),
    output: z.null(),
  }),
  /**
   * The lines that the canvas shows for a saved design, and the subjects on which the design allows no message loss.
   */
  'design.drawing': command({
    effect: 'local',
    input: z.object({ id: DesignId }),
    output: z.object({ lines: z.array(z.object({ from: Element, to: Element })), critical: z.array(z.string()) }),
  }),
  'design.compare': command({
    effect: 'read',
    input: z.object({ design: DesignSource, remove: removals, environment }),
    output: z.object({
      differences: z.array(DesignDifference),
      steps: z.array(DesignStep),
      /**
       * The subject renames that are in progress, which an apply preserves. The reported differences use the subject
       * names that the cluster needs in the rename's current phase.
       */
      renames: z.array(FollowedRename),
      /**
       * The stream subjects that would no longer be stored after an apply, because a subject mapping redirects their
       * messages to subjects that no stream captures.
       */
      mappedAway: z.array(MappedAway),
    }),
  }),
  /**
   * Applies a design completely or not at all. If the server would refuse a step, no step is run. If a step fails, the
   * host undoes the earlier steps.
   */
  'design.apply': command({
    effect: 'write',
    input: z.object({ design: DesignSource, remove: removals, environment }),
    output: ApplyReport,
  }),
  /**
   * Creates a design from the subjects of the target's streams and of the traffic seen while listening for `seconds`.
   */
  'design.discover': command({
    effect: 'read',
    input: z.object({
      seconds: z.number().min(0).max(30),
      name: z.string().default('discovered'),
      withBuckets: z.boolean().optional().describe('Whether the design also gets the KV buckets and object stores.'),
    }),
    output: z.object({
      text: z.string(),
      inferences: z.array(Inference),
      /** The number of distinct subjects seen, and the number of messages examined. */
      seen: z.object({ subjects: z.number().int(), messages: z.number().int() }),
    }),
  }),
  /**
   * The message rate of each planned subject, measured with a subscription to all subjects. Above 20,000 messages per
   * second, only a sample of the messages is examined; the field `sampled` gives its share.
   */
  'design.traffic': topic({ past: 'none', params: z.object({ id: DesignId }), value: DesignTraffic }),
  /** The streams and consumers of a design as server configurations, for use as templates. */
  'design.assets': command({
    effect: 'read',
    input: z.object({ id: DesignId }),
    output: z.object({
      streams: z.array(PlannedAsset),
      consumers: z.array(PlannedAsset.extend({ stream: z.string() })),
    }),
  }),
  /** Subjects from the workspace's designs that complete the typed text, with a value for each placeholder. */
  'design.complete': command({
    effect: 'read',
    input: z.object({ typed: z.string().max(1_024) }),
    output: z.object({ subjects: z.array(z.object({ subject: z.string(), design: z.string(), purpose: z.string() })) }),
  }),
  'design.ask': command({
    effect: 'read',
    input: z.object({ subject: z.string().min(1).max(4_000) }),
    output: ServerAnswer,
  }),
  /** Publishes generated messages on the design's subjects at their planned rates, for the given time. */
  'design.simulate': command({
    effect: 'write',
    input: z.object({
      design: DesignSource,
      /** The planned subjects to publish on; by default all that have a rate. */
      subjects: z.array(z.string()).max(10_000).optional(),
      factor: z.number().positive().max(1_000).default(1),
      seconds: z.number().int().min(1).max(86_400).default(300),
    }),
    output: z.null(),
  }),
  'design.simulation': topic({ past: 'none', params: z.null(), value: Simulation }),
  'design.stopSimulation': command({ effect: 'write', input: z.null(), output: z.null() }),
};
