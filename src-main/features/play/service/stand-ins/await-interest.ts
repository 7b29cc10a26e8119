import { createInbox } from '@nats-io/nats-core';
import { waitUntil } from '#basics/node/wait/index.ts';
import type { Instance } from './instance.ts';

const TIMEOUT_MS = 5_000;

/**
 * Resolves when every node with a publisher knows the subscriptions of these readers. Otherwise the first core NATS
 * messages would be lost through no fault of the design. Nodes propagate subscriptions in order, so each reader makes
 * one more subscription, and waits until a probe from each node arrives on it.
 */
export async function awaitInterest(readers: readonly Instance[], publishers: readonly Instance[]): Promise<void> {
  const senders = [...new Map(publishers.filter((item) => item.isConnected).map((item) => [item.node, item])).values()];
  const inbox = createInbox();
  const probes = readers.map((reader, at) => {
    const arrived = new Set<string>();
    const subscription = reader.connection.subscribe(`${inbox}.${at}`, {
      callback: (error, message) => {
        if (!error) arrived.add(message.string());
      },
    });
    return { reader, arrived, subscription };
  });
  const probe = (): boolean => {
    let isKnown = true;
    for (const [to, { reader, arrived }] of probes.entries()) {
      for (const [from, sender] of senders.entries()) {
        if (arrived.has(String(from)) || !sender.isConnected || !reader.isConnected) continue;
        sender.connection.publish(`${inbox}.${to}`, String(from));
        isKnown = false;
      }
    }
    return isKnown;
  };
  await waitUntil(probe, { timeoutMs: TIMEOUT_MS, everyMs: 10 });
  for (const { subscription } of probes) subscription.unsubscribe();
}
