import type { StreamDetail } from '#features/stream/model/stream.ts';
import { timeOf } from '../model/format.ts';
import { isDrop, type LoggedError } from '../model/logged-error.ts';
import { keptLines } from './refusals.ts';
import type { Sources } from './sources.ts';

const MAX_WARNINGS = 2;
const WRITE_ERROR = /failed to store a msg|write error/i;
/** Matches the folder of a store, which a case file must not have. */
const STORE = /(?:[A-Z]:)?[\\/].*[\\/](?=(?:streams|_js_)[\\/])/;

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

/**
 * Finds in the lab's logs the newest warnings and errors that name a stream or its consumer, and the newest about
 * dropped messages.
 */
export async function loggedWarningsOf(
  { target, log }: Pick<Sources, 'target' | 'log'>,
  { config, created }: Pick<StreamDetail, 'config' | 'created'>,
  consumer?: string,
): Promise<LoggedError[]> {
  const stream = `${target.run.accountId} > ${config.name}`;
  const names = [`'${stream}'`, `'${stream} > ${consumer === undefined ? '' : `${consumer}'`}`];
  const own = ((log && (await keptLines(log))) ?? [])
    .filter(({ level, at }) => (level === 'WRN' || level === 'ERR') && at >= (timeOf(created) ?? 0))
    .filter(({ text }) => names.some((name) => text.replaceAll("' > '", ' > ').includes(name)))
    .map(({ node, at, text }) => ({ node, at, text: text.replace(STORE, '…/') }))
    .toSorted((a, b) => b.at - a.at);
  const distinct = [...Map.groupBy(own, ({ text }) => text.replaceAll(/\d/g, '')).values()].flatMap((same) =>
    same.slice(0, 1),
  );
  return [...distinct.filter(isDrop).slice(0, 1), ...distinct.filter((line) => !isDrop(line)).slice(0, MAX_WARNINGS)];
}
