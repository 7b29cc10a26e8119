import { isJetlabError } from '#basics/errors/errors.ts';
import { OWN_READER, type ConsumerDetail } from '#features/stream/model/consumer.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import { listConsumers } from '#features/stream/service/consumer-requests.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { notRunning } from './not-running.ts';
import { ANSWER_MS, inTime, optional } from './servers.ts';

/**
 * If a stream has at most this many consumers, each gets its own info request, so that a consumer without a leader does
 * not hide the others.
 */
const MAX_ASKED = 32;

/** A consumer of a stream. `detail` is `null` if it does not answer. */
export interface ListedConsumer {
  name: string;
  detail: ConsumerDetail | null;
}

/**
 * Reads the consumers of a stream, without Jetlab's own; `null` if the servers do not list them.
 *
 * @param onDenied gets the subject of a request that the login is not permitted to send
 */
export async function readConsumers(
  account: AccountSession,
  stream: string,
  onDenied?: (subject: string) => void,
): Promise<ListedConsumer[] | null> {
  try {
    // A login may have the permission for only one of the two ways.
    return await askEach(account, stream).catch(async (error: unknown) => {
      const all = isJetlabError(error, 'not-permitted') ? await optional(listAll(account, stream), null) : null;
      if (all === null) throw error;
      return all;
    });
  } catch (error) {
    if (isJetlabError(error, 'not-permitted')) onDenied?.(error.details.subject);
    return null;
  }
}

/** Asks for the names of the consumers, and then for each; `null` if no answer comes in time. */
async function askEach(account: AccountSession, stream: string): Promise<ListedConsumer[] | null> {
  const names = (await inTime(listConsumers(account, stream, 'NAMES'), null))?.map(String).filter(isOfUser);
  if (names === undefined) return null;
  if (names.length > MAX_ASKED) return inTime(listAll(account, stream), null);
  const asked = names.map(async (name) => {
    const context = { request: `the state of ${name}`, stream, consumer: name, timeoutMs: 2 * ANSWER_MS };
    try {
      return [{ name, detail: consumerDetail(await account.api.consumerInfo(stream, name, context)) }];
    } catch (error) {
      if (isJetlabError(error, 'not-permitted')) throw error;
      return isJetlabError(error, 'consumer-not-found') ? [] : [{ name, detail: null }];
    }
  });
  const listed = (await Promise.all(asked)).flat();
  const silent = await notRunning(
    account,
    listed.flatMap(({ detail }) => detail ?? []),
  );
  return listed.map(({ name, detail }) => ({ name, detail: silent.includes(name) ? null : detail }));
}

async function listAll(account: AccountSession, stream: string): Promise<ListedConsumer[]> {
  const details = (await listConsumers(account, stream, 'LIST')).map(consumerDetail);
  return details.map((detail) => ({ name: detail.name, detail })).filter(({ name }) => isOfUser(name));
}

/** Whether a consumer is none of Jetlab's own readers. */
function isOfUser(name: string): boolean {
  return !name.startsWith(OWN_READER);
}
