import { z } from 'zod';
import { ConnectionId } from '#basics/nats/connection.ts';
import { LabLimits, LimitOrigin, Limits } from '#broker/cluster/limits/model/limits.ts';
import { ACCEPTS_LOSS } from '#features/cluster/model/memory-loss.ts';
import { command, topic } from '#platform/protocol/contract.ts';

/** The contract for the limits of the lab's account and servers. */
export const limits = {
  /** The limits that are set. `summary` lists them in one line, and is `null` if there are none. */
  'limits.state': topic({
    past: 'none',
    params: z.null(),
    value: LabLimits.extend({ summary: z.string().nullable() }),
  }),
  /**
   * Reads the limits back from the servers. Returns a sentence for each limit that the servers do not apply as it was
   * set, and for each storage limit that the streams already exceed.
   */
  'limits.remarks': command({ effect: 'read', input: z.null(), output: z.array(z.string()) }),
  /**
   * Lists the streams and consumers that do not fit these limits, as sentences. The limits can be set only if the list
   * is empty.
   */
  'limits.conflicts': command({ effect: 'read', input: z.object({ values: Limits }), output: z.array(z.string()) }),
  /**
   * Replaces all limits. For each limit that changes, `origin` records where the new value came from. The servers
   * reload their configuration, or restart one by one if `sync_interval` changes. Adding or lowering a limit on streams
   * or consumers needs a running lab, because the existing ones must be checked against it.
   */
  'limits.write': command({
    effect: 'write',
    input: z.object({ values: Limits, origin: LimitOrigin, ...ACCEPTS_LOSS }),
    output: z.object({
      how: z.enum(['kept', 'reloaded', 'restarted']),
      /** Sentences about limits that the servers do not apply, that the streams already exceed, or that break MQTT. */
      remarks: z.array(z.string()),
    }),
  }),
  /** Reads the limits of a connection's account and servers. It changes nothing. */
  'limits.ofConnection': command({
    effect: 'read',
    input: z.object({ id: ConnectionId, tier: z.string().nullable() }),
    output: z.object({
      values: Limits,
      /** Sentences about limits that could not be read, or that were converted to fit the lab. */
      remarks: z.array(z.string()),
    }),
  }),
};
