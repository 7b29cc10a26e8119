import { z } from 'zod';
import { ConnectionId } from '#basics/nats/connection.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { NameUsers, Rehearsal, RenamePhaseName, RenamePlan, RenamingInput } from '../model/rename/rename.ts';
import { ApplyReport } from '../model/reports.ts';

/** Renames subjects while clients use them. */
export const rename = {
  'rename.plan': command({ effect: 'read', input: RenamingInput, output: RenamePlan }),
  /** Lists the clients that still use the old subject name. To find publishers, the host listens for `seconds`. */
  'rename.users': command({
    effect: 'read',
    input: RenamingInput.extend({ seconds: z.number().min(0).max(5).default(1) }),
    output: NameUsers,
  }),
  /** Applies the next phase. `anyway` applies it even if a client would lose messages. */
  'rename.apply': command({
    effect: 'write',
    input: RenamingInput.extend({ phase: RenamePhaseName, anyway: z.boolean().default(false) }),
    output: ApplyReport,
  }),
};

/**
 * The contract for rehearsing a subject rename in the lab, on copies of the streams. Available to every window,
 * whatever its target.
 */
export const rehearsal = {
  /**
   * Creates, in the lab, empty copies of the streams that a rename affects, and renames their subjects under load.
   * Deletes the copies when the rehearsal ends.
   */
  'rehearsal.start': command({
    effect: 'write',
    input: RenamingInput.extend({
      /** The connection whose streams are copied; `null` for the lab. */
      site: ConnectionId.nullable().default(null),
      messages: z.number().int().min(1_000).max(1_000_000).default(50_000),
    }),
    output: z.null(),
  }),
  'rehearsal.value': topic({ past: 'none', params: z.null(), value: Rehearsal }),
  'rehearsal.stop': command({ effect: 'write', input: z.null(), output: z.null() }),
};
