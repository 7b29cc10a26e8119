import { useState } from 'react';
import type { Trace, TraceStart } from '#broker/observe/trace/model/trace.ts';
import { useTopic } from '#renderer/host/index.ts';

/**
 * A trace that grows while it is open. It stays as it was once the log has begun to drop its calls, so that it does not
 * fall apart while the user reads it. The component needs a `key` for each `start`.
 */
export function useTrace(start: TraceStart) {
  const value = useTopic('traces.open', start);
  const [kept, keep] = useState<Trace | null>(null);
  const newest = value !== undefined && 'spans' in value ? value : null;
  const callsOf = ({ spans }: Trace) => spans.filter(({ call }) => call !== null).length;
  const hasShrunk =
    newest !== null && kept !== null && newest.notes.length > kept.notes.length && callsOf(newest) < callsOf(kept);
  if (newest !== null && newest !== kept && !hasShrunk) keep(newest);
  return {
    trace: hasShrunk ? kept : (newest ?? kept),
    refusal: value !== undefined && 'message' in value ? value : null,
  };
}
