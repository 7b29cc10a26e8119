import { z } from 'zod';
import { ProgramName } from '#broker/cluster/fault/model/trip.ts';
import { CallPage, CallQuery, LogOverview } from '#broker/observe/call/model/call-log.ts';
import { CallDetail } from '#broker/observe/call/model/call.ts';
import { UsedSubjects } from '#broker/observe/call/model/used-subjects.ts';
import { command, topic } from '#platform/protocol/contract.ts';

/** A name as the log shows it, which can have a number after the name of the connection. */
const Caller = z.string().min(1).max(220);

/** The contract of the call log. The settings `callLog` and `callLogMegabytes` configure it. */
export const calls = {
  /** The programs and their mistakes; `null` while the lab is stopped. */
  'calls.overview': topic({ past: 'live', params: z.null(), value: LogOverview.nullable() }),
  /** A page of calls that is kept up to date; `null` while the lab is stopped. */
  'calls.page': topic({ past: 'live', params: CallQuery, value: CallPage.nullable() }),
  'calls.summary': command({ effect: 'read', input: z.null(), output: LogOverview }),
  'calls.list': command({ effect: 'read', input: CallQuery, output: CallPage }),
  /** One call with its frames. */
  'calls.detail': command({ effect: 'read', input: z.object({ id: z.number() }), output: CallDetail }),
  /** Asks the servers who would get a message on a subject now. Nothing is delivered or stored. */
  'calls.whoGets': command({ effect: 'read', input: z.object({ subject: z.string().max(4_096) }), output: z.string() }),
  /** Gives a name to a connection that has none, until the lab stops. */
  'calls.rename': command({
    effect: 'local',
    input: z.object({ program: Caller, name: ProgramName }),
    output: z.null(),
  }),
  /** The least permissions that the calls of a program need. */
  'calls.permissions': command({ effect: 'read', input: z.object({ program: Caller }), output: UsedSubjects }),
};
