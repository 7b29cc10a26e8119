import { readBatch } from '#features/message/service/direct-get.ts';
import type { StoredMessage } from '#features/message/service/stored-message.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { Taken } from '../model/publish/case.ts';
import { readStored, requireSafeRead } from './read-stored.ts';

/** How long to look for an id among the newest messages, and how many to read at a time. */
const SEARCH_MS = 1_000;
const WINDOW = 500;

type KnownId = Pick<Taken, 'duplicate' | 'mayForgetId'>;

/**
 * Searches the messages within the stream's duplicate window for a `Nats-Msg-Id`. Sets `mayForgetId` if the search was
 * incomplete. In particular, a deleted message cannot be read, although the server still remembers its id.
 */
export async function findId(
  account: AccountSession,
  { config, state }: Pick<StreamDetail, 'config' | 'state'>,
  id: string,
): Promise<KnownId> {
  const until = performance.now() + SEARCH_MS;
  const oldest = Date.now() - (config.duplicate_window ?? 0) / 1e6;
  const isIn = (time: string) => Date.parse(time) >= oldest;
  const size = config.allow_direct === true ? WINDOW : 1;
  const nothing = { duplicate: null, mayForgetId: false };
  if (!isIn(state.last_ts)) return nothing;
  let mayForgetId = false;
  for (let end = state.last_seq; end >= Math.max(1, state.first_seq); end -= size) {
    if (performance.now() > until) return { duplicate: null, mayForgetId: true };
    const seq = Math.max(1, state.first_seq, end - size + 1);
    const read = await readRange(account, config.name, { seq, end });
    const found = read.findLast((message) => idOf(message.headers) === id);
    if (found)
      return isIn(found.time) ? { duplicate: { seq: found.seq, at: Date.parse(found.time) }, mayForgetId } : nothing;
    mayForgetId ||= read.length < end - seq + 1;
    if (read[0] !== undefined && !isIn(read[0].time)) return { duplicate: null, mayForgetId };
  }
  return { duplicate: null, mayForgetId: mayForgetId || state.first_seq > Math.max(1, config.first_seq ?? 1) };
}

/** The id of the last message, empty if it has none; `null` if the message is deleted. */
export async function lastIdIn(
  account: AccountSession,
  { config, state }: Pick<StreamDetail, 'config' | 'state'>,
): Promise<string | null> {
  if (state.last_seq === 0) return '';
  const last = await readStored(account, config.name, { seq: state.last_seq });
  return last === null ? null : (idOf(last.headers) ?? '');
}

async function readRange(
  account: AccountSession,
  stream: string,
  { seq, end }: { seq: number; end: number },
): Promise<readonly StoredMessage[]> {
  if (seq === end) {
    const message = await readStored(account, stream, { seq });
    return message === null ? [] : [message];
  }
  await requireSafeRead(account, stream);
  const { messages } = await readBatch(account, stream, { seq }, { count: end - seq + 1, silenceMs: SEARCH_MS });
  return messages.filter((message) => message.seq <= end);
}

/** The `Nats-Msg-Id` among these headers. */
export function idOf(headers: readonly (readonly [string, string])[]): string | undefined {
  return headers.find(([name]) => name === 'Nats-Msg-Id')?.[1];
}
