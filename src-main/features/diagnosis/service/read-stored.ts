import { readFromLeader } from '#features/message/service/leader-get.ts';
import { listSchedules } from '#features/message/service/read-schedules.ts';
import type { DirectQuery, StoredMessage } from '#features/message/service/stored-message.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { diagnosisError } from '../model/errors.ts';
import { isOutsideOf } from './listen.ts';

/*
 * A server closes a leaf node connection over which it gets more than its max_payload, and other clients then lose
 * messages. The answer to STREAM.MSG.GET is in base64, so it can exceed a limit that the message itself keeps. A
 * diagnosis must do no harm, so it calls `requireSafeRead` before it reads a payload.
 */

/** The JetStream API of an account or of another domain, and the connections over which its answers come. */
export type Servers = Pick<AccountSession, 'api' | 'pick' | 'endpoint'>;

/** Room for the subject and the other fields of an answer. */
const ENVELOPE_BYTES = 2_048;
/** A stream counts at least this much for each message, even in memory. */
const MIN_STORED_BYTES = 16;

/** Whether a leaf node connection can be between Jetlab's server and JetStream. */
export function mayCrossLeaf(servers: Servers): boolean {
  const connection = servers.pick('the domain of the server');
  return connection.info?.jetstream !== true || isOutsideOf(connection, servers.endpoint.apiPrefix);
}

/** @throws JetlabError `read-unsafe` if a message of the stream can be too large for a leaf node connection */
export async function requireSafeRead(servers: Servers, stream: string): Promise<void> {
  if (!mayCrossLeaf(servers)) return;
  const request = `the state of ${stream}`;
  const { config, state } = await servers.api.streamInfo(stream, { request, stream });
  const allowed = config.max_msg_size > 0 ? config.max_msg_size : Infinity;
  const largest = Math.min(allowed, state.bytes - MIN_STORED_BYTES * (state.messages - 1));
  if ((largest * 4) / 3 + ENVELOPE_BYTES > (servers.pick(request).info?.max_payload ?? 0))
    throw diagnosisError('read-unsafe', { stream });
}

/** Like `readFromLeader`, after `requireSafeRead`. */
export async function readStored(servers: Servers, stream: string, query: DirectQuery): Promise<StoredMessage | null> {
  await requireSafeRead(servers, stream);
  return readFromLeader(servers, stream, query);
}

/** Like `listSchedules`, after `requireSafeRead`. */
export async function readSchedules(account: AccountSession, config: StreamDetail['config']) {
  if (config.allow_msg_schedules === true) await requireSafeRead(account, config.name);
  return listSchedules(account, config);
}
