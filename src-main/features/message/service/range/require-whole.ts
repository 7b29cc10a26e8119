import { pollUntil } from '#basics/node/wait/index.ts';
import { messageError } from '../../model/errors.ts';
import type { Servers } from '../stored-message.ts';

/** A replica can delete a message a moment before its leader does, so a shortfall must last. */
const SETTLING = { timeoutMs: 1_000, everyMs: 250 };
const INFO_TIMEOUT_MS = 3_000;

/** The messages of a stream with `from <= seq <= to`, on a subject or on all. */
export interface Range {
  stream: string;
  subject: string | null;
  from: number;
  to: number;
}

/**
 * Compares the number of messages that were read from a range with the leader's count. What the range has after the
 * read, it had during the read. This finds what the check of each batch cannot: a replica that lacks messages. Returns
 * `false` if the leader does not answer, so that the check of the batches stands alone.
 *
 * @throws JetlabError `read-incomplete`
 */
export async function requireWhole({ api }: Pick<Servers, 'api'>, range: Range, read: number): Promise<boolean> {
  const { stream, subject, from, to } = range;
  const context = { request: `the state of ${stream}`, stream, timeoutMs: INFO_TIMEOUT_MS };
  const leastStored = async (): Promise<number> => {
    const { state } = await api.streamInfo(stream, context, subject === null ? {} : { subjects_filter: subject });
    const all = subject === null ? state.messages : Object.values(state.subjects ?? {}).reduce((a, b) => a + b, 0);
    return all - Math.max(0, from - state.first_seq) - Math.max(0, state.last_seq - to);
  };
  const stored = await pollUntil(leastStored, (count) => count <= read, SETTLING).catch(() => null);
  if (stored !== null && stored > read) throw messageError('read-incomplete', { stream, counts: { read, stored } });
  return stored !== null;
}
