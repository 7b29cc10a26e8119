import { nuid } from '@nats-io/nats-core';
import { apiSubjects } from '#basics/nats/api-subjects.ts';
import { OWN_READER } from '#features/stream/model/consumer.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { messageError } from '../model/errors.ts';

type Api = AccountSession['api'];

/** The servers choose a replica at random. With one good replica of five, 40 tries fail once in 7,000 times. */
const MAX_TRIES = 40;

/**
 * Creates a consumer with one replica, on a node that has all messages of the stream. A replica that is catching up
 * would report its own last message as the end of the stream.
 *
 * @param stream the leader's answer about the stream
 * @throws JetlabError `read-incomplete`
 */
export async function createReader(
  account: Pick<AccountSession, 'api' | 'pick'>,
  { config: { name: stream }, cluster }: Awaited<ReturnType<Api['streamInfo']>>,
  config: object,
  context: Parameters<Api['streamInfo']>[1],
): Promise<{ name: string; node: string | null; pending: number }> {
  const replicas = cluster?.leader ? (cluster.replicas ?? []) : [];
  const behind = replicas.filter(({ current, lag }) => !current || Boolean(lag)).map(({ name }) => name);
  for (let tries = 0; tries < MAX_TRIES; tries += 1) {
    const name = `${OWN_READER}${nuid.next()}`;
    const request = { stream_name: stream, config: { name, ...config }, action: 'create' };
    const made = await account.api.createConsumer(stream, name, request, context);
    const node = made.cluster?.leader ?? null;
    if (node === null || !behind.includes(node)) return { name, node, pending: made.num_pending };
    account.pick(context.request).publish(apiSubjects.deleteConsumer(stream, name));
  }
  throw messageError('read-incomplete', { stream });
}
