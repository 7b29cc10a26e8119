import type { StreamActivity } from '../../model/activity.ts';
import type { CallRecord } from '../../record.ts';
import { sumUpDeliveries } from './summaries.ts';

/** One consumer from its creation to its end. Several can have the same name. */
interface Lifetime {
  name: string;
  isDurable: boolean;
  firstDeliveryAt: number;
  deletedBy: string | null;
  isReplaced: boolean;
}

/**
 * Finds the messages that a program got again because its consumer was replaced.
 *
 * @param calls the calls about the consumers of one stream, oldest first
 */
export function replaysIn(calls: readonly CallRecord[]): StreamActivity['replays'] {
  const lifetimes = new Map<string, Lifetime>();
  const acked = new Map<string, { call: CallRecord; of: Lifetime }>();
  const replays: { call: CallRecord; of: Lifetime; before: Lifetime }[] = [];
  for (const call of calls) {
    const { consumer, operation, outcome, client, rare } = call;
    if (consumer === null || consumer.config?.isOrdered !== false) continue;
    const { name, config } = consumer;
    let lifetime = lifetimes.get(name);
    if (lifetime === undefined || (operation === 'create consumer' && outcome === 'answered' && !rare?.existed)) {
      if (lifetime !== undefined) lifetime.isReplaced = true;
      lifetime = { name, isDurable: config.isDurable, firstDeliveryAt: 0, deletedBy: null, isReplaced: false };
      lifetimes.set(name, lifetime);
    }
    if (operation === 'delete consumer' && outcome === 'answered') lifetime.deletedBy = client.label;
    if (!call.isDelivery) continue;
    lifetime.firstDeliveryAt ||= call.at;
    const key = `${client.program} ${call.sequence}`;
    const earlier = acked.get(key);
    if (earlier !== undefined && call.count === 1 && isSuccessor(lifetime, call, earlier))
      replays.push({ call, of: lifetime, before: earlier.of });
    if (outcome === 'acked') acked.set(key, { call, of: lifetime });
  }
  const last = replays.at(-1);
  if (last === undefined) return null;
  const { program, number } = last.call.client;
  const own = replays.filter(({ call }) => call.client.program === program);
  return sumUpDeliveries(
    own.map(({ call }) => call),
    () => ({
      consumer: last.of.name,
      consumers: new Set(own.flatMap(({ of, before }) => [of, before])).size,
      since: own[0]?.before.firstDeliveryAt ?? last.call.at,
      isDurable: last.before.isDurable,
      deletedBy: last.before.deletedBy,
      // The first durable consumer of a program has to deliver everything once more.
      isOver:
        (last.of.isDurable && !last.before.isDurable) ||
        calls.some(
          ({ client, operation }) =>
            client.program === program && client.number > number && ['pull', 'subscribe', 'handle'].includes(operation),
        ),
    }),
  );
}

/** Two consumers that run side by side each get a message on purpose. */
function isSuccessor(lifetime: Lifetime, { at }: CallRecord, earlier: { call: CallRecord; of: Lifetime }): boolean {
  const { of: before, call } = earlier;
  if (before === lifetime) return false;
  if (before.isDurable) return before.name === lifetime.name;
  return before.isReplaced || before.deletedBy !== null || (call.client.closedAt ?? Infinity) < at;
}
