import { z } from 'zod';
import { DesignSource } from '#features/design/model/design.ts';
import { command } from '#platform/protocol/contract.ts';
import { FollowedRename } from '../model/rename/rename.ts';
import { ApplyReport, DesignDifference, DesignStep, MappedAway, StepsDigest } from '../model/reports.ts';

const removals = z.array(z.string()).max(10_000).default([]);

/**
 * The design's environment whose values to use; `null` uses only the values that all environments share. If omitted
 * while the target is the lab, the environment that the design assigns to the lab is used.
 */
const environment = z.string().nullable().optional();

export const apply = {
  'design.compare': command({
    effect: 'read',
    input: z.object({ design: DesignSource, remove: removals, environment }),
    output: z.object({
      differences: z.array(DesignDifference),
      steps: z.array(DesignStep),
      digest: StepsDigest,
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
    input: z.object({ design: DesignSource, remove: removals, environment, digest: StepsDigest.optional() }),
    output: ApplyReport,
  }),
};
