import type { Lab } from '#cli/lab.ts';
import type { Trace } from '#domain/trace/trace.ts';
import { traceError } from '../model/errors.ts';

/**
 * Reads the newest traces that have a text, oldest first. `more` counts the other ones that were found.
 *
 * @throws JetlabError `trace-not-found`
 */
export async function searchTraces(
  host: Lab['host'],
  search: string,
  limit: number,
): Promise<{ traces: Trace[]; more: number }> {
  const found = await host.call('traces.list', { search });
  if (found.traces.length === 0) throw traceError('trace-not-found', { search });
  const newest = found.traces.toSorted((a, b) => a.at - b.at).slice(-limit);
  const traces = await Promise.all(newest.map(({ start }) => host.call('traces.read', start)));
  return { traces, more: found.traces.length - traces.length };
}
