import { z } from 'zod';
import { ACCEPTS_LOSS } from '#features/cluster/model/memory-loss.ts';
import { command } from '#platform/protocol/contract.ts';
import { CaseAbout, CaseContents, CaseWish } from '../model/case.ts';

const path = z.string().min(1).max(4_096);

/**
 * The contract for cases. A case is one file that contains a project, the data of its lab, a recording of the lab, and
 * the results of the project's requests.
 */
export const cases = {
  /** What `case.save` would write, and what it would do to this lab. Changes nothing. */
  'case.plan': command({
    effect: 'read',
    input: CaseWish,
    output: CaseContents.extend({
      /** Whether saving the case restarts the lab. */
      restarts: z.boolean(),
      /** What that restart loses, in sentences; `null` if nothing. */
      loss: z.string().nullable(),
      /** When the payloads of its traces were listed. Missing without traces. */
      listedAt: z.number().optional(),
    }),
  }),
  /**
   * Writes the case to `path`, or to the downloads folder if that is `null`. Never overwrites a file: the name gets a
   * number instead.
   */
  'case.save': command({
    effect: 'write',
    input: CaseWish.extend({ path: path.nullable(), replaces: z.boolean().optional(), ...ACCEPTS_LOSS }),
    output: z.object({ path: z.string(), bytes: z.number(), contents: CaseContents }),
  }),
  /** Reads the description (`case.json`) from a case file. @throws `case-file-unreadable` */
  'case.read': command({ effect: 'local', input: z.object({ path }), output: CaseAbout }),
  /** Unpacks the case into a new folder, which `project.known` then lists. @throws `case-file-unreadable` */
  'case.open': command({
    effect: 'local',
    input: z.object({ path }),
    output: z.object({ folder: z.string(), workspace: z.string() }),
  }),
};
