import { z } from 'zod';
import { isJetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { messageError } from '#features/message/model/errors.ts';
import { readBatch } from '#features/message/service/direct-get.ts';
import { readFromLeader } from '#features/message/service/leader-get.ts';
import { payloadHead } from '#features/message/service/live/payload-head.ts';
import { readMessage } from '#features/message/service/read-message.ts';
import type { StoredMessage } from '#features/message/service/stored-message.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { DeadLetter, DeadLetterCapture } from '../../model/dead-letters.ts';

/** The number of advisories that one request reads, and the maximum number of requests for one page. */
const WINDOW = 100;
const MAX_WINDOWS = 50;

const Sent = z.looseObject({
  type: z.string().catch(''),
  timestamp: z.string().catch(''),
  stream: z.string(),
  consumer: z.string(),
  stream_seq: z.number(),
  deliveries: z.number().catch(0),
  reason: z.string().nullable().catch(null),
});

export type Captured = Extract<DeadLetterCapture, { at: 'captured' }>;
export type Advisory = Omit<DeadLetter, 'message'>;

/** Parses a stored advisory; `null` if the message is not an advisory about max_deliver or a terminated message. */
export function parseLetter(stored: Pick<StoredMessage, 'seq' | 'subject' | 'time' | 'data'>): Advisory | null {
  const kind = stored.subject.includes('.MAX_DELIVERIES.')
    ? 'max-deliveries'
    : stored.subject.includes('.MSG_TERMINATED.')
      ? 'terminated'
      : null;
  const sent = Sent.safeParse(jsonOf(stored.data)).data;
  if (kind === null || sent === undefined) return null;
  const at = Date.parse(sent.timestamp);
  return {
    advisorySeq: stored.seq,
    at: Number.isNaN(at) ? Date.parse(stored.time) : at,
    kind,
    stream: sent.stream,
    consumer: sent.consumer,
    streamSeq: sent.stream_seq,
    deliveries: sent.deliveries,
    reason: sent.reason === '' ? null : sent.reason,
  };
}

/** Reads a page of the advisories that precede a sequence, newest first. */
export async function readLetters(
  account: AccountSession,
  capture: { stream: string; firstSeq: number; lastSeq: number },
  options: { before: number | null; stream: string | null; consumer: string | null; limit: number },
): Promise<{ letters: Advisory[]; next: number | null }> {
  const letters: Advisory[] = [];
  // Never read below sequence 1. A stream without messages reports 0 as its first sequence, which is not valid.
  const first = Math.max(1, capture.firstSeq);
  let before = Math.min(options.before ?? Infinity, capture.lastSeq + 1);
  for (let window = 0; window < MAX_WINDOWS && before > first; window++) {
    const from = Math.max(first, before - WINDOW);
    const stored = await readWindow(account, capture.stream, from, before);
    for (const message of stored.toReversed()) {
      const letter = parseLetter(message);
      if (letter === null || (options.stream !== null && letter.stream !== options.stream)) continue;
      if (options.consumer !== null && letter.consumer !== options.consumer) continue;
      letters.push(letter);
      if (letters.length === options.limit) return { letters, next: message.seq > first ? message.seq : null };
    }
    before = from;
  }
  return { letters, next: before > first ? before : null };
}

/** How much the clocks of two servers may differ. */
const CLOCKS_MS = 60_000;

/**
 * Reads the message that an advisory is about. A message that was stored after the advisory counts as not found,
 * because the stream must have been recreated since.
 *
 * @throws JetlabError `message-not-found`, `stream-not-found`, `no-leader` …
 */
export async function messageOf(
  account: AccountSession,
  { stream, streamSeq: seq, at }: Advisory,
): Promise<StoredMessage> {
  const stored = await readMessage(account, stream, seq);
  const laterMs = Date.parse(stored.time) - at;
  const isOther = laterMs > CLOCKS_MS || (laterMs > 0 && Date.parse((await readStream(account, stream)).created) > at);
  if (isOther) throw messageError('message-not-found', { stream, seq });
  return stored;
}

/** Whether the error of `messageOf` means that the message no longer exists. */
export function isGone(error: unknown): boolean {
  return isJetlabError(error, 'message-not-found') || isJetlabError(error, 'stream-not-found');
}

/** Reads the message that an advisory is about, and returns both as a `DeadLetter`. The message may be gone. */
export async function resolveLetter(account: AccountSession, letter: Advisory): Promise<DeadLetter> {
  try {
    const { subject, data, headers, time } = await messageOf(account, letter);
    const message = {
      at: 'there' as const,
      subject,
      size: data.length,
      head: payloadHead(data),
      headers: headers.map(([name, value]): [string, string] => [name, value]),
      storedAt: Date.parse(time),
    };
    return { ...letter, message };
  } catch (error) {
    if (isGone(error)) return { ...letter, message: { at: 'gone' } };
    return { ...letter, message: { at: 'unreachable', reason: toErrorData(error, 'deadLetters').message } };
  }
}

async function readWindow(
  account: AccountSession,
  stream: string,
  from: number,
  before: number,
): Promise<StoredMessage[]> {
  try {
    const messages: StoredMessage[] = [];
    for (let seq = from; seq < before;) {
      const batch = await readBatch(account, stream, { seq }, { count: before - seq });
      if (batch.messages.length === 0) break;
      messages.push(...batch.messages);
      seq = (messages.at(-1)?.seq ?? before) + 1;
    }
    return messages.filter((message) => message.seq < before);
  } catch (error) {
    if (!isJetlabError(error, 'no-leader')) throw error;
  }
  // Without `allow_direct`, read the messages one by one from the leader.
  const found: StoredMessage[] = [];
  for (let seq = from; seq < before;) {
    const message = await readFromLeader(account, stream, { seq, next_by_subj: '>' });
    if (message === null || message.seq >= before) break;
    found.push(message);
    seq = message.seq + 1;
  }
  return found;
}

function jsonOf(data: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(data));
  } catch {
    return undefined;
  }
}
