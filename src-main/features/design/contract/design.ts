import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { DesignFile, DesignId, ServerAnswer, TextEdit } from '../model/design.ts';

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
  /** Opens a file in place: from now on the design of this id is read from it, and saved to it. */
  'design.open': command({
    effect: 'local',
    input: z.object({ path: z.string().regex(/\.ya?ml$/i) }),
    output: z.object({ id: DesignId }),
  }),
  'design.rename': command({ effect: 'local', input: z.object({ id: DesignId, to: DesignId }), output: z.null() }),
  /** Removes a design. Its file is kept in the workspace's folder of removed designs. */
  'design.remove': command({
    effect: 'local',
    input: z.object({ id: DesignId }),
    output: z.object({ text: z.string() }),
  }),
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
};
