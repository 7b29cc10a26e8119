import { firstOfEachKind } from '#basics/text/first-of-kind.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { Background } from '../model/background.ts';
import { timeOf } from '../model/format.ts';
import { isDrop, type LoggedError } from '../model/logged-error.ts';
import { keptLines } from './refusals.ts';
import type { Sources } from './sources.ts';

const MAX_WARNINGS = 2;
const WRITE_ERROR = /failed to store a msg|write error/i;
/** Matches the folder of a store, which a case file must not have. */
const STORE = /(?:[A-Z]:)?[\\/].*[\\/](?=(?:streams|_js_)[\\/])/;

/**
 * Finds in the lab's logs what the info of a stream lacks: the newest write error since its last message, the newest
 * drop of messages, and the newest other warnings about it or its consumer. `null` if the logs were not read.
 */
export async function readLogged(
  { target, log }: Pick<Sources, 'target' | 'log'>,
  { config, state, created }: Pick<StreamDetail, 'config' | 'state' | 'created'>,
  consumer?: string,
): Promise<Pick<Background, 'loggedError' | 'logged'> | null> {
  const lines = log ? await keptLines(log) : null;
  if (lines === null) return null;
  const stream = `${target.run.accountId} > ${config.name}`;
  const names = [`'${stream}'`, `'${stream} > ${consumer === undefined ? '' : `${consumer}'`}`];
  const own = lines
    .filter(({ level, at }) => (level === 'WRN' || level === 'ERR') && at >= (timeOf(created) ?? 0))
    .filter(({ text }) => names.some((name) => text.replaceAll("' > '", ' > ').includes(name)))
    .toSorted((a, b) => b.at - a.at);
  const storedAt = timeOf(state.last_ts) ?? 0;
  const writeError = own.find(
    ({ level, at, text }) =>
      level === 'ERR' && at >= storedAt && text.includes(`'${stream}'`) && WRITE_ERROR.test(text),
  );
  const distinct = firstOfEachKind(own.map(withoutPath), ({ text }) => text);
  return {
    loggedError: writeError && withoutPath(writeError),
    logged: [
      ...distinct.filter(isDrop).slice(0, 1),
      ...distinct.filter((line) => !isDrop(line)).slice(0, MAX_WARNINGS),
    ],
  };
}

const withoutPath = ({ node, at, text }: LoggedError): LoggedError => ({ node, at, text: text.replace(STORE, '…/') });
