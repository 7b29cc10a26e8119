import { createHash } from 'node:crypto';
import { isJetlabError } from '#basics/errors/errors.ts';
import { backsBucket } from '#basics/nats/bucket-stream.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import type { StoredMessage } from '#features/message/service/stored-message.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { Background, NewestMessages } from '../model/background.ts';
import { idOf } from './message-ids.ts';
import { readStored, type Servers } from './read-stored.ts';
import { confirmUnreadable } from './unreadable.ts';

const MAX_ID_LENGTH = 80;
const MAX_NEWEST = 30;
/** A payload that is there more often than this counts as a constant. */
const MAX_TRIES = 4;
/** The headers of counter values and scheduled messages, whose payloads the server writes. */
const BY_SERVER = new Set(['Nats-Incr', 'Nats-Scheduler']);
const MAX_NEWEST_BYTES = 2 ** 21;

/** Reads the messages of the newest 30 sequences, fewer if they are large. `missing` has the sequences without one. */
export async function readNewestMessages(
  account: Servers,
  { config, state }: StreamDetail,
): Promise<{ messages: StoredMessage[]; missing: number[] }> {
  if (state.messages === 0) return { messages: [], missing: [] };
  const affordable = Math.floor((MAX_NEWEST_BYTES * state.messages) / state.bytes);
  const length = Math.min(MAX_NEWEST, affordable, state.last_seq - state.first_seq + 1);
  const seqs = Array.from({ length }, (_, at) => state.last_seq - length + 1 + at);
  const read = await Promise.all(seqs.map((seq) => readStored(account, config.name, { seq })));
  return { messages: read.filter((message) => message !== null), missing: seqs.filter((_, at) => read[at] === null) };
}

/** Inspects the newest messages, or says why it could not. */
export async function inspectMessages(
  account: AccountSession,
  stream: StreamDetail,
  filters: readonly string[],
): Promise<Pick<Background, 'newest' | 'deniedRead' | 'readError'>> {
  const { config, state } = stream;
  if (state.messages === 0) return { newest: null };
  try {
    if (!backsBucket(config)) return { newest: await inspectNewest(account, stream, filters) };
    // For a bucket, only check the read permission, by asking for a message that does not exist.
    await readStored(account, config.name, { seq: Number.MAX_SAFE_INTEGER });
    return { newest: null };
  } catch (error) {
    if (isJetlabError(error, 'not-permitted')) return { newest: null, deniedRead: error.details.subject };
    if (isJetlabError(error, 'read-unsafe'))
      return {
        newest: null,
        readError:
          'a large one would close any leaf node connection on its way. Connect to the account and the servers of the stream',
      };
    return { newest: null, readError: `the answer was “${isJetlabError(error) ? error.message : String(error)}”` };
  }
}

/** Returns the newest rollup that can have deleted messages within `filters`. */
function lastRollup(messages: readonly StoredMessage[], filters: readonly string[]): NewestMessages['rollup'] {
  const rollups = messages.flatMap(({ seq, time, subject, headers }) => {
    const kind = headers.find(([name]) => name === 'Nats-Rollup')?.[1].toLowerCase();
    // The server itself makes each schedule and each delete marker a rollup.
    if (!kind || headers.some(([name]) => name === 'Nats-Schedule' || name === 'Nats-Marker-Reason')) return [];
    return { seq, at: Date.parse(time), subject, isAll: kind === 'all' };
  });
  return rollups.findLast(({ subject, isAll }) => isAll || isWithin(subject, filters));
}

const isWithin = (subject: string, filters: readonly string[]): boolean =>
  filters.length === 0 || filters.some((filter) => subjectMatches(subject, filter));

/**
 * Returns two messages with the same subject and payload. Heartbeats and states repeat on purpose, so it
 * skips a payload that is empty, the only one, or a frequent one of two.
 */
function lastEqual(messages: readonly StoredMessage[], filters: readonly string[]): NewestMessages['equal'] {
  const own = messages.filter(
    ({ subject, data, headers }) =>
      data.length > 0 && isWithin(subject, filters) && !headers.some(([name]) => BY_SERVER.has(name)),
  );
  const payloads = new Set(own.map(({ data }) => contentOf({ subject: '', data }))).size;
  if (payloads < 2) return undefined;
  const [earlier, later] =
    [...Map.groupBy(own, contentOf).values()].findLast(
      ({ length }) => length > 1 && (length <= MAX_TRIES || payloads > 2),
    ) ?? [];
  return earlier && later && { subject: later.subject, ...pairOf(earlier, later) };
}

function pairOf(earlier: StoredMessage, later: StoredMessage): { seqs: [number, number]; apartMs: number } {
  return { seqs: [earlier.seq, later.seq], apartMs: Date.parse(later.time) - Date.parse(earlier.time) };
}

/**
 * Inspects the stream's newest messages for rollups, unreadable messages, and duplicates that a publisher has sent
 * twice.
 */
async function inspectNewest(
  account: AccountSession,
  stream: StreamDetail,
  filters: readonly string[],
): Promise<NewestMessages> {
  const { messages, missing } = await readNewestMessages(account, stream);
  const unreadable = await confirmUnreadable(account, stream, missing);
  const contents = new Set(messages.map(contentOf));
  const byId = Map.groupBy(messages, ({ headers }) => idOf(headers) ?? '');
  const [id = '', [earlier, later] = []] = [...byId].findLast(([key, same]) => key !== '' && same.length > 1) ?? [];
  const lastId = messages.map(({ headers }) => idOf(headers)).findLast(Boolean);
  const rollup = stream.config.allow_rollup_hdrs === true ? lastRollup(messages, filters) : undefined;
  const equal = lastEqual(messages, filters);
  return {
    count: messages.length,
    ...(equal && { equal }),
    ...(rollup && { rollup }),
    ...(unreadable && { unreadable }),
    ...(lastId && { lastId: lastId.slice(0, MAX_ID_LENGTH) }),
    withId: messages.length - (byId.get('')?.length ?? 0),
    copies: messages.length - contents.size,
    sameId:
      earlier && later
        ? {
            id,
            ...pairOf(earlier, later),
            ...(contentOf(earlier) !== contentOf(later) && { differs: true }),
          }
        : null,
  };
}

function contentOf({ subject, data }: Pick<StoredMessage, 'subject' | 'data'>): string {
  return createHash('sha256').update(`${subject} `).update(data).digest('hex');
}
