import { z } from 'zod';
import { LoadPlan, LoadStatus } from '#broker/cluster/load/model/load.ts';
import { command, topic } from '#platform/protocol/contract.ts';

const nothing = z.null();

export const load = {
  'load.status': topic({ past: 'recorded', remoteValue: { at: 'idle' }, params: z.null(), value: LoadStatus }),
  'load.start': command({ effect: 'write', input: LoadPlan, output: z.object({ runId: z.string() }) }),
  /**
   * Looks up the messages that the load got an ack for. `checked` leaves out those that a limit has removed, and the
   * oldest if time runs out. `null` without a load, or if the stream's settings can remove any message.
   */
  'load.readBack': command({
    effect: 'read',
    input: z.null(),
    output: z.object({ acked: z.number(), checked: z.number(), missing: z.number() }).nullable(),
  }),
  'load.pause': command({ effect: 'write', input: z.null(), output: nothing }),
  'load.resume': command({ effect: 'write', input: z.null(), output: nothing }),
  'load.stop': command({ effect: 'write', input: z.null(), output: nothing }),
  /** Drops the figures of a load that has ended, so that the status is `idle` again. A running load is left alone. */
  'load.clear': command({ effect: 'write', input: z.null(), output: nothing }),
};
