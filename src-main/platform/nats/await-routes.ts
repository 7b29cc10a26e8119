import { createInbox } from '@nats-io/nats-core';
import type { AccountSession } from './account-session.ts';

const TIMEOUT_MS = 2_000;
const AGAIN_MS = 20;

/**
 * Resolves when the messages and subscriptions that the servers accepted before this call have reached the other
 * servers. Routes keep both in order, so it is enough that one probe from each server has arrived at each other server.
 * Waits at most 2 s for a server that does not respond. A session with one connection, as to another cluster, cannot
 * probe a route and sends nothing.
 *
 * @throws JetlabError `no-server` if no node is connected
 */
export async function awaitRoutes(account: AccountSession): Promise<void> {
  const connections = account.all('the routes');
  if (connections.length === 1) return;
  const inbox = createInbox();
  const observed = new Set<string>();
  const isWhole = Promise.withResolvers<void>();
  const subscriptions = connections.map((connection, to) =>
    connection.subscribe(inbox, {
      callback: (_, message) => {
        observed.add(`${message.string()} ${to}`);
        if (observed.size === connections.length ** 2) isWhole.resolve();
      },
    }),
  );
  const send = (): void =>
    connections.forEach((connection, from) => {
      if (!connection.isClosed()) connection.publish(inbox, String(from));
    });
  // Resend the probes, because the servers may not know each other's subscriptions yet.
  const sending = setInterval(send, AGAIN_MS);
  const timeout = setTimeout(() => isWhole.resolve(), TIMEOUT_MS);
  send();
  await isWhole.promise;
  clearInterval(sending);
  clearTimeout(timeout);
  for (const subscription of subscriptions) subscription.unsubscribe();
}
