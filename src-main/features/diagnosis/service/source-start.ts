import type { StreamSource } from '#domain/stream/config/schema.ts';
import { readFromLeader } from '#features/message/service/leader-get.ts';
import type { StoredMessage } from '#features/message/service/stored-message.ts';
import { originsIn } from '#features/stream/model/copy-facts.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { startOf } from '../model/balance/stream-balance.ts';
import { idOf } from './message-ids.ts';

/** How many messages to read on each side of the origin's creation. */
const MAX_READ = 20;

/** The sequence that a sourced message had in the origin `from`; `null` if it came from elsewhere. */
export function originSeqOf({ headers }: StoredMessage, from: StreamSource): number | null {
  const [name = '', seq] = headers.find(([key]) => key === 'Nats-Stream-Source')?.[1].split(' ') ?? [];
  // Match an external origin by prefix, because the header appends a hash of the API prefix to its name.
  return (from.external ? name.startsWith(`${from.name}:`) : name === from.name) ? Number(seq) : null;
}

/**
 * For a stream that is older than its origin, checks whether it has sourced the origin's oldest message. It may have
 * skipped that message: if the origin was recreated, nats-server 2.10 continues at the sequence that the source had
 * reached in the deleted origin.
 *
 * @param origin the origin's oldest message that the source should copy, and the origin's creation time
 */
export async function checkSourceStart(
  account: Pick<AccountSession, 'api'>,
  copy: StreamDetail,
  from: StreamSource,
  { oldest, created }: { oldest: StoredMessage; created: string },
): Promise<'copied' | 'skipped' | 'unknown'> {
  const { config } = copy;
  // Take the earlier of the two times, because a restored origin has a creation time later than its messages.
  const since = await firstStoredSince(account, copy, Math.min(Date.parse(created), Date.parse(oldest.time)));
  // If the stream had stored nothing by then, it cannot have sourced from an earlier origin.
  if (since <= startOf(config)) return 'copied';
  if (originsIn(config).filter(({ name }) => name === from.name).length > 1) return 'unknown';
  /**
   * Searches from `first` in the direction `step` for a message sourced from this origin, and returns its origin
   * sequence. Returns `null` if the search reaches a deleted message or `MAX_READ` first.
   */
  const nearest = async (first: number, step: 1 | -1): Promise<number | null> => {
    for (let seq = first; seq > 0 && Math.abs(seq - first) < MAX_READ; seq += step) {
      const message = await readFromLeader(account, config.name, { seq });
      const found = message && originSeqOf(message, from);
      if (message === null || found !== null) return found;
    }
    return null;
  };
  const after = await nearest(since, 1);
  if (after === null) return 'unknown';
  if (after <= oldest.seq) return 'copied';
  // The message may be missing for another reason: the source's start time excludes it, or its id was a duplicate.
  if (from.opt_start_time || idOf(oldest.headers)) return 'unknown';
  const before = await nearest(since - 1, -1);
  return before !== null && before >= oldest.seq ? 'skipped' : 'unknown';
}

/**
 * Returns the sequence after the last stored message that is older than `time`. Uses a binary search, because
 * nats-server 2.10 cannot read by time.
 */
async function firstStoredSince(account: Pick<AccountSession, 'api'>, { config, state }: StreamDetail, time: number) {
  if (Date.parse(state.first_ts) >= time) return state.first_seq;
  let [low, high] = [Math.max(1, state.first_seq), state.last_seq + 1];
  while (low < high) {
    const seq = Math.floor((low + high) / 2);
    const message = await readFromLeader(account, config.name, { seq, next_by_subj: '>' });
    if (message !== null && Date.parse(message.time) < time) low = message.seq + 1;
    else high = seq;
  }
  return low;
}
