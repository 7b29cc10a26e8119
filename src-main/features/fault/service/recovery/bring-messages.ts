import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import type { PublishResult } from '#features/message/model/publish.ts';
import { AckWindow } from '#features/message/service/publish/ack-window.ts';
import { headersOf, type Outgoing } from '#features/message/service/publish/outgoing.ts';
import { publishOne, type PublishTo } from '#features/message/service/publish/publish-one.ts';
import { readRange } from '#features/message/service/range/read-range.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

const MAX_WAITING = { messages: 256, bytes: 8 * 1024 * 1024 };
const MESSAGE_ID = 'nats-msg-id';
/** How long to wait for each ack. */
export const ACK_MS = 10_000;
const RESPONDER_TIMEOUT_MS = 30_000;
const AGAIN_MS = 250;
/** Errors that mean that no stream was listening on the subject, so nothing is stored. */
const NO_RESPONDER_CODES = new Set<string>(['no-leader', 'stream-offline', 'no-stream-listens']);

/**
 * After a failover, republishes the messages of the original stream (`from`) after the sequence `upTo`, so that the
 * stream that now has their subjects (`into`) stores them. Skips a message if `into` already has its id, which means
 * that the client got no ack and sent it again.
 *
 * @throws JetlabError the publish error of the first message that was not stored; the rest can be retried
 */
export async function bringMessages(options: {
  account: AccountSession;
  from: StreamDetail;
  into: StreamDetail;
  upTo: number;
  to: PublishTo;
}): Promise<{ brought: number; twice: number }> {
  const { account, from, into, upTo, to } = options;
  const range = (stream: StreamDetail) => ({
    stream: stream.config.name,
    subject: null,
    from: upTo + 1,
    to: stream.state.last_seq,
  });
  const known = new Set<string>();
  for await (const messages of readRange(account, range(into))) {
    for (const { headers } of messages) known.add(idOf(headers) ?? '');
  }
  const waiting = new AckWindow(MAX_WAITING);
  const done = { brought: 0, twice: 0 };
  let failure: JetlabError | null = null;
  let isFirst = true;
  for await (const messages of readRange(account, range(from))) {
    for (const { subject, headers, data } of messages) {
      const id = idOf(headers);
      if (id !== null && known.has(id)) {
        done.twice += 1;
        continue;
      }
      waiting.enter(data.length);
      const outgoing = {
        subject,
        payload: data,
        reply: '',
        headers: headers.length > 0 ? headersOf(headers) : undefined,
      };
      const sending = (isFirst ? publishFirst(outgoing, to) : publishOne(outgoing, to)).then((result) => {
        waiting.leave(data.length);
        if (result.at === 'acked') done[result.ack.duplicate ? 'twice' : 'brought'] += 1;
        else failure ??= result.at === 'refused' ? JetlabError.fromData(result.error as ErrorData) : noAck(subject);
      });
      if (isFirst) await sending;
      isFirst = false;
      if (waiting.isFull) await waiting.half();
    }
  }
  await waiting.empty();
  // The cast is needed because the compiler does not see that the callbacks above set `failure`.
  if (failure !== null) throw failure as JetlabError;
  return done;
}

/**
 * Publishes the first message, and retries while no stream listens: after a restart, the servers need a moment to learn
 * the stream's subjects again. The other messages are sent afterwards, so they keep their order.
 */
async function publishFirst(message: Outgoing, to: PublishTo): Promise<PublishResult> {
  return pollUntil(
    () => publishOne(message, to),
    (result) => result.at !== 'refused' || !NO_RESPONDER_CODES.has(result.error.code),
    { timeoutMs: RESPONDER_TIMEOUT_MS, everyMs: AGAIN_MS },
  );
}

function noAck(subject: string): JetlabError {
  return natsError('server-timeout', { request: `the message on ${subject}`, ms: ACK_MS });
}

function idOf(headers: readonly (readonly [string, string])[]): string | null {
  return headers.find(([name]) => name.toLowerCase() === MESSAGE_ID)?.[1] ?? null;
}
