import type { StreamSource } from '#basics/nats/stream-config/schema.ts';
import type { StoredMessage } from '#features/message/service/stored-message.ts';
import { originsIn } from '#features/stream/model/copy-facts.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { startOf } from '../model/balance/stream-balance.ts';
import { idOf } from './message-ids.ts';
import { readStored, type Servers } from './read-stored.ts';

/** How many messages to read on each side of the origin's new beginning. */
const MAX_READ = 20;
/** How far the clocks of a stream and of its origin may differ. */
export const SKEW_MS = 5_000;
/** How far they differ if they are synchronized. */
const USUAL_SKEW_MS = 100;

interface Origin {
  servers: Servers;
  oldest: StoredMessage;
  created: string;
}

/** The sequence that a sourced message had in the origin `from`; `null` if it came from elsewhere. */
export function originSeqOf({ headers }: StoredMessage, from: StreamSource): number | null {
  const [name = '', seq] = headers.find(([key]) => key === 'Nats-Stream-Source')?.[1].split(' ') ?? [];
  // Match an external origin by prefix, because the header appends a hash of the API prefix to its name.
  return (from.external ? name.startsWith(`${from.name}:`) : name === from.name) ? Number(seq) : null;
}

/**
 * Checks whether a source has skipped the first messages of an origin whose sequences began again. It then goes on at
 * the sequence that it had reached: after the origin lost its storage, and on nats-server 2.10 also after the origin
 * was created again. Returns `null` if nothing shows that the origin began again.
 *
 * @param origin the API that reaches the origin, its oldest message that the source should copy, and its creation time
 */
export async function checkSourceStart(
  account: Servers,
  copy: StreamDetail,
  from: StreamSource,
  origin: Origin,
): Promise<'copied' | 'skipped' | 'unknown' | null> {
  const isYounger = Date.parse(origin.created) > Date.parse(copy.created);
  if (originsIn(copy.config).filter(({ name }) => name === from.name).length > 1) return isYounger ? 'unknown' : null;
  const afterLoss = await checkAfterLoss(account, copy, from, origin);
  if (!isYounger || afterLoss === 'skipped') return afterLoss;
  const afterCreation = await checkAfterCreation(account, copy, from, origin);
  return afterCreation === 'copied' ? (afterLoss ?? 'copied') : afterCreation;
}

/**
 * An origin that loses its storage keeps its creation time. It shows only in a message that the stream copied before
 * the origin stored its present message of that sequence.
 */
async function checkAfterLoss(account: Servers, copy: StreamDetail, from: StreamSource, { servers, oldest }: Origin) {
  const since = await firstStoredSince(account, copy, Date.parse(oldest.time));
  const before = await nearestOf(account, copy, from, since - 1, -1);
  if (before === null || before.originSeq < oldest.seq) return null;
  const present = await readStored(servers, from.name, { seq: before.originSeq });
  const earlierMs = Date.parse((present ?? oldest).time) - Date.parse(before.message.time);
  // A counter stream stores its own total in place of the origin's payload.
  const canCompare = present !== null && copy.config.allow_msg_counter !== true;
  const isOther = earlierMs > SKEW_MS || (canCompare && !Buffer.from(present.data).equals(before.message.data));
  if (!isOther && earlierMs < USUAL_SKEW_MS) return null;
  const after = await nearestOf(account, copy, from, since, 1);
  if (after !== null && after.originSeq <= oldest.seq) return 'copied';
  return isOther && (after !== null || since > copy.state.last_seq) ? 'skipped' : 'unknown';
}

async function checkAfterCreation(
  account: Servers,
  copy: StreamDetail,
  from: StreamSource,
  { oldest, created }: Origin,
) {
  // Take the earlier of the two times, because a restored origin has a creation time later than its messages.
  const since = await firstStoredSince(account, copy, Math.min(Date.parse(created), Date.parse(oldest.time)));
  // If the stream had stored nothing by then, it cannot have sourced from an earlier origin.
  if (since <= startOf(copy.config)) return 'copied';
  const after = await nearestOf(account, copy, from, since, 1);
  if (after === null) return 'unknown';
  if (after.originSeq <= oldest.seq) return 'copied';
  // The message may be missing for another reason: the source's start time excludes it, or its id was a duplicate.
  if (from.opt_start_time || idOf(oldest.headers)) return 'unknown';
  const before = await nearestOf(account, copy, from, since - 1, -1);
  return before !== null && before.originSeq >= oldest.seq ? 'skipped' : 'unknown';
}

/**
 * Searches from `first` in the direction `step` for a message that was sourced from this origin. Returns `null` if the
 * search reaches a deleted message or `MAX_READ` first.
 */
async function nearestOf(account: Servers, { config }: StreamDetail, from: StreamSource, first: number, step: 1 | -1) {
  for (let seq = first; seq > 0 && Math.abs(seq - first) < MAX_READ; seq += step) {
    const message = await readStored(account, config.name, { seq });
    if (message === null) return null;
    const originSeq = originSeqOf(message, from);
    if (originSeq !== null) return { message, originSeq };
  }
  return null;
}

/**
 * Returns the sequence after the last stored message that is older than `time`. Uses a binary search, because
 * nats-server 2.10 cannot read by time.
 */
async function firstStoredSince(account: Servers, { config, state }: StreamDetail, time: number) {
  if (Date.parse(state.first_ts) >= time) return state.first_seq;
  let [low, high] = [Math.max(1, state.first_seq), state.last_seq + 1];
  while (low < high) {
    const seq = Math.floor((low + high) / 2);
    const message = await readStored(account, config.name, { seq, next_by_subj: '>' });
    if (message !== null && Date.parse(message.time) < time) low = message.seq + 1;
    else high = seq;
  }
  return low;
}
