import { headers as newHeaders, type MsgHdrs } from '@nats-io/nats-core';
import { isServerError, translateClientError } from '#basics/errors/client-errors.ts';
import { isJetlabError } from '#basics/errors/errors.ts';
import { translateServerError, type RequestContext } from '#basics/errors/server-errors.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { bucketError } from '../model/errors.ts';

export interface Write {
  subject: string;
  /**
   * The stream that must store the message. If another stream captures the subject, that stream refuses the message.
   */
  stream: string;
  payload: Uint8Array;
  headers: Readonly<Record<string, string | readonly string[]>>;
  /** Names the write in error messages: "the write of fleet/a.b". */
  request: string;
  timeoutMs?: number;
}

const ACK_MS = 5_000;

/**
 * Publishes one message to a stream, and returns its sequence once a quorum has stored it. `isRepeat` is true if the
 * stream already had a message with the same `Nats-Msg-Id` within its duplicate window. The sequence is then that of
 * the earlier message.
 *
 * @throws JetlabError the server's refusal (the codes 10071 and 10164 become `revision-conflict`); `server-timeout` or
 * `server-disconnected` if it is unknown whether the message was stored; `no-leader` or `no-server` if it was not
 */
export async function storeAcked(account: AccountSession, write: Write): Promise<{ seq: number; isRepeat: boolean }> {
  const timeoutMs = write.timeoutMs ?? ACK_MS;
  const context: RequestContext = { request: write.request, stream: write.stream, timeoutMs };
  const connection = account.pick(write.request);
  // Refresh the message size limit, so that the client library checks the payload against the current one.
  await account.messageLimit(connection, write.payload.length);
  const headers = headersOf({ ...write.headers, 'Nats-Expected-Stream': write.stream });
  const answer = await connection
    .request(write.subject, write.payload, { headers, timeout: timeoutMs })
    .then((message) => message.json<Record<string, unknown>>())
    .catch((error: unknown) => {
      if (isTooLarge(error))
        throw bucketError('value-too-large', tooLarge(write, connection.info?.max_payload ?? null));
      throw translateClientError(error, context);
    });
  const refusal = answer['error'];
  if (isServerError(refusal)) {
    if (refusal.err_code === 10054)
      throw bucketError('value-too-large', tooLarge(write, null), { cause: refusal.description });
    if (refusal.err_code !== 10071 && refusal.err_code !== 10164) throw translateServerError(refusal, context);
    const last = /wrong last sequence: (\d+)/.exec(refusal.description)?.[1];
    throw bucketError(
      'revision-conflict',
      {
        request: write.request,
        expected: Number(write.headers[EXPECTED_REVISION] ?? 0),
        actual: last === undefined ? null : Number(last),
        serverCode: refusal.err_code,
      },
      { cause: `${refusal.description} (${refusal.err_code})` },
    );
  }
  return { seq: Number(answer['seq']), isRepeat: answer['duplicate'] === true };
}

export const EXPECTED_REVISION = 'Nats-Expected-Last-Subject-Sequence';

/** Whether the failed write may still have been stored. */
export function isUndecided(error: unknown): boolean {
  return isJetlabError(error, 'server-timeout') || isJetlabError(error, 'server-disconnected');
}

/** Whether the same write may succeed a moment later. */
export function isTransient(error: unknown): boolean {
  return (
    isUndecided(error) ||
    (['no-leader', 'no-server', 'jetstream-unavailable'] as const).some((code) => isJetlabError(error, code)) ||
    // These codes mean that the server is still processing an earlier attempt with the same id, or has too many
    // requests.
    (isJetlabError(error, 'server-refused') && [10158, 10167].includes(error.details.serverCode))
  );
}

function headersOf(values: Write['headers']): MsgHdrs {
  const headers = newHeaders();
  for (const [name, value] of Object.entries(values)) for (const item of [value].flat()) headers.append(name, item);
  return headers;
}

/** Whether the client library refused the message, without sending it, because it exceeds the server's max_payload. */
function isTooLarge(error: unknown): boolean {
  return error instanceof Error && error.name === 'InvalidArgumentError' && /max_payload/.test(error.message);
}

function tooLarge(write: Write, limit: number | null) {
  return { request: write.request, bytes: write.payload.length, limit };
}
