import { NO_MESSAGE, serverCodeOf, type RequestContext } from '#domain/server-errors.ts';
import type { StoredCopy, TraceFacts } from '#domain/trace/facts.ts';
import type { SpanTree, TraceStart } from '#domain/trace/trace.ts';
import type { CallClient } from '../host/call-client.ts';
import type { JetStreamApi } from '../jetstream/api.ts';

const READ_MS = 2_000;

/**
 * Asks the broker host for the spans of a message; `null` if there is no such message. A stored message that no call
 * names is read from its stream, so that its publish can be found by its bytes.
 *
 * @throws JetlabError if there is no such stream, or it does not answer
 */
export async function askSpans(
  log: CallClient,
  start: TraceStart,
  facts: TraceFacts,
  api: JetStreamApi<RequestContext>,
): Promise<SpanTree | null> {
  const tree = await log.trace({ start, facts, copy: null });
  if (tree !== null || !('stream' in start)) return tree;
  const { stream, sequence } = start;
  const context = { request: `message ${sequence} of ${stream}`, stream, timeoutMs: READ_MS };
  const { message } = await api.getMessage(stream, { seq: sequence }, context).catch((error: unknown) => {
    if (serverCodeOf(error) === NO_MESSAGE) return { message: undefined };
    throw error;
  });
  if (message === undefined) return null;
  const { subject, time, hdrs = '', data = '' } = message;
  // `Date.parse` drops what follows the milliseconds.
  const storedAt = Date.parse(time) + Number(`0.${/\.\d{3}(\d*)/.exec(time)?.[1] ?? ''}0`);
  const copy: StoredCopy = { subject, storedAt, headers: Buffer.from(hdrs, 'base64').toString(), payload: data };
  return log.trace({ start, facts, copy });
}
