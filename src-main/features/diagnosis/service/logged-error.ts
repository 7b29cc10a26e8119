import type { StreamDetail } from '#features/stream/model/stream.ts';
import { timeOf } from '../model/format.ts';
import type { LoggedError } from '../model/logged-error.ts';
import { keptLines } from './refusals.ts';
import type { Sources } from './sources.ts';

const WRITE_ERROR = /failed to store a msg|write error/i;
/** Matches the folder of a store, which a case file must not have. */
const STORE = /(?:[A-Z]:)?[\\/].*[\\/](?=streams[\\/])/;

/**
 * Finds in the lab's logs the newest error in writing a stream since its last message. Its info has no such errors.
 * `null` if the logs were not read.
 */
export async function loggedErrorOf(
  { target, log }: Pick<Sources, 'target' | 'log'>,
  { config, state, created }: Pick<StreamDetail, 'config' | 'state' | 'created'>,
): Promise<LoggedError | undefined | null> {
  const since = Math.max(timeOf(created) ?? 0, timeOf(state.last_ts) ?? 0);
  const name = `'${target.run.accountId} > ${config.name}'`;
  const lines = log ? await keptLines(log) : null;
  if (lines === null) return null;
  const last = lines.findLast(
    ({ level, at, text }) => level === 'ERR' && at >= since && text.includes(name) && WRITE_ERROR.test(text),
  );
  return last && { node: last.node, at: last.at, text: last.text.replace(STORE, '…/') };
}
