import type { ListedTrace, Trace } from '#broker/observe/trace/model/trace.ts';
import type { Lab } from '#cli/lab.ts';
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
  const found = await findTraces(host, search);
  const traces = await Promise.all(found.slice(-limit).map(({ start }) => host.call('traces.read', start)));
  return { traces, more: found.length - traces.length };
}

/**
 * Lists the traces that have a text, oldest first.
 *
 * @throws JetlabError `trace-not-found`
 */
export async function findTraces(host: Lab['host'], search: string): Promise<ListedTrace[]> {
  const { traces } = await host.call('traces.list', { search });
  if (traces.length === 0) throw traceError('trace-not-found', { search });
  return traces.toSorted((a, b) => a.at - b.at);
}
