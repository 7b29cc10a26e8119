import type { StreamSource } from '#basics/nats/stream-config/schema.ts';
import { copiedAs } from '#features/consumer/model/republish.ts';
import type { StoredMessage } from '#features/message/service/stored-message.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { dropsReusedIds } from '../model/compare-copy.ts';
import type { ReusedId } from '../model/stream/stream-case.ts';
import { reaching } from './copy-facts.ts';
import { idOf } from './message-ids.ts';
import { readNewestMessages } from './newest-messages.ts';
import { ANSWER_MS } from './servers.ts';
import { originSeqOf } from './source-start.ts';

const MAX_SOURCES = 5;

/**
 * Finds messages of a stream's origins that it has not copied, and whose `Nats-Msg-Id` it has stored with another
 * message. It compares only the newest messages on both sides.
 */
export async function findReusedIds(account: AccountSession, { config }: StreamDetail): Promise<ReusedId[]> {
  const sources = dropsReusedIds(config) ? (config.sources ?? []) : [];
  // The header of a copied message does not tell apart two sources with one name.
  const distinct = sources.filter(({ name }) => sources.filter((source) => source.name === name).length === 1);
  if (distinct.length === 0) return [];
  const origins = await Promise.all(distinct.slice(0, MAX_SOURCES).map((from) => readOrigin(account, from)));
  // Read the copy last, so that it has had time for each message of its origins.
  const copy = await readStream(account, config.name);
  const { messages: stored, missing } = await readNewestMessages(account, copy);
  const isWhole = stored[0]?.seq === 1 && missing.length === 0;
  const windowMs = (config.duplicate_window ?? 0) / 1e6;
  return origins.flatMap(({ from, messages }) =>
    messages.flatMap((message): ReusedId | [] => {
      const [id, at] = [idOf(message.headers), Date.parse(message.time)];
      const subject = copiedAs(from, message.subject);
      const isWanted = message.seq >= (from.opt_start_seq ?? 0) && !(at < Date.parse(from.opt_start_time ?? ''));
      if (id === undefined || subject === null || !isWanted) return [];
      if (stored.some((own) => originSeqOf(own, from) === message.seq)) return [];
      const other = stored.findLast((own) => idOf(own.headers) === id && at - Date.parse(own.time) < windowMs);
      // Jetlab has not read all messages. But an earlier copy within the window would have kept the other one out.
      if (other === undefined || !(isWhole || Date.parse(other.time) - at < windowMs)) return [];
      const differs =
        !Buffer.from(other.data).equals(message.data) || (!config.subject_transform && other.subject !== subject);
      return { id, origin: from.name, seq: message.seq, storedAs: other.seq, differs };
    }),
  );
}

async function readOrigin(
  account: AccountSession,
  from: StreamSource,
): Promise<{ from: StreamSource; messages: StoredMessage[] }> {
  const there = reaching(account, from);
  const context = { request: `the state of ${from.name}`, stream: from.name, timeoutMs: ANSWER_MS };
  const origin = streamDetail(await there.api.streamInfo(from.name, context));
  return { from, messages: (await readNewestMessages(there, origin)).messages };
}
