import type { Msg } from '@nats-io/transport-node';
import { z } from 'zod';
import { isTerminatedByDeletion } from '#broker/cluster/raft/model/advisory.ts';
import { GIVEN_UP } from '#features/consumer/model/given-up.ts';
import { isOfOtherDomain } from '#platform/nats/jetstream-domain.ts';
import type { Background, RecentChange } from '../model/background.ts';
import { MAX_HEARD } from '../model/clients.ts';
import { jsonOf } from './listen.ts';
import type { Sources } from './sources.ts';

const Advisory = z.object({ consumer: z.string(), reason: z.string().default(''), domain: z.string().default('') });

/**
 * Listens for deliveries that end without an ack, by a `term` or by the deletion of the message. No counter shows them.
 * The lab has these advisories on its timeline, so this listens only on other servers.
 */
export function hearTerminations({ target, isOwn }: Pick<Sources, 'target' | 'isOwn'>, stream: string, consumer = '*') {
  const newest = new Map<RecentChange['kind'], RecentChange>();
  const { account } = target.run;
  const connection = isOwn ? null : account.pick('advisories');
  const callback = (error: Error | null, message: Msg): void => {
    const advisory = error ? undefined : Advisory.safeParse(jsonOf(message.string())).data;
    if (!advisory || !connection || isOfOtherDomain(advisory, connection, account.endpoint.apiPrefix)) return;
    const [kind, text] = isTerminatedByDeletion(advisory)
      ? (['unacked', `${stream} deleted a message that waited for an ack of ${advisory.consumer}.`] as const)
      : (['terminated', `A client of ${advisory.consumer} terminated a message of ${stream}.`] as const);
    newest.set(kind, { at: Date.now(), kind, text });
  };
  const subject = `${GIVEN_UP.terminated.slice(0, -1)}${stream}.${consumer}`;
  const subscription = connection?.subscribe(subject, { callback, max: MAX_HEARD });
  return {
    facts: (): Pick<Background, 'heard'> => (newest.size === 0 ? {} : { heard: [...newest.values()] }),
    [Symbol.dispose]: () => subscription?.unsubscribe(),
  };
}
