import { z } from 'zod';
import { Trace, TraceList, TraceQuery, TraceStart } from '#broker/observe/trace/model/trace.ts';
import { command, topic } from '#platform/protocol/contract.ts';

/** Why there is no answer. */
const Refusal = z.object({ message: z.string(), help: z.string().nullable() });

/** The contract of traces, which are worked out from the call log when they are asked for. */
export const trace = {
  /** The trace of one message. Fails with `trace-unknown` if neither the log nor a stream has it. */
  'traces.read': command({ effect: 'read', input: TraceStart, output: Trace }),
  /** The recent traces, or those with a text. */
  'traces.list': command({ effect: 'read', input: TraceQuery, output: TraceList }),
  /** A trace that is kept up to date. */
  'traces.open': topic({ past: 'live', params: TraceStart, value: z.union([Trace, Refusal]) }),
  /** A list that is kept up to date. */
  'traces.listed': topic({ past: 'live', params: TraceQuery, value: z.union([TraceList, Refusal]) }),
};
