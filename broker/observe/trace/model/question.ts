import type { StoredCopy, TraceFacts } from './facts.ts';
import type { Incident, TraceQuery, TraceStart } from './trace.ts';

/* What the broker host is asked about traces. It has the calls. The host knows the streams and the faults. */

export interface TraceQuestion {
  start: TraceStart;
  facts: TraceFacts;
  /** The message as its stream has it, if the log has no call with its sequence. */
  copy: StoredCopy | null;
}

export interface ListQuestion {
  query: TraceQuery;
  facts: TraceFacts;
  incidents: Incident[];
}
