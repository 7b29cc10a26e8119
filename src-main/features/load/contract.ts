import { z } from 'zod';
import { LoadPlan, LoadStatus } from '#broker/cluster/load/model/load.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { ReadBack } from './model/read-back.ts';

const nothing = z.null();

export const load = {
  'load.status': topic({ past: 'recorded', remoteValue: { at: 'idle' }, params: z.null(), value: LoadStatus }),
  'load.start': command({ effect: 'write', input: LoadPlan, output: z.object({ runId: z.string() }) }),
  /** `null` if the acks of the last load are not known, or there was no load. */
  'load.readBack': command({ effect: 'read', input: z.null(), output: ReadBack.nullable() }),
  'load.pause': command({ effect: 'write', input: z.null(), output: nothing }),
  'load.resume': command({ effect: 'write', input: z.null(), output: nothing }),
  'load.stop': command({ effect: 'write', input: z.null(), output: nothing }),
  /** Drops the figures of a load that has ended, so that the status is `idle` again. A running load is left alone. */
  'load.clear': command({ effect: 'write', input: z.null(), output: nothing }),
};
