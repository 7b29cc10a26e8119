import { natsError } from '#basics/errors/nats-errors.ts';
import type { Host, ParamsOf, TopicName, ValueOf } from '#features/contracts.ts';

/**
 * Waits until a topic delivers a value that satisfies the predicate `is`.
 *
 * @param what describes the awaited state in the timeout error, such as "200 messages on orders.new"
 * @throws JetlabError `server-timeout` after the time limit
 */
export function whenTopic<K extends TopicName>(
  host: Host,
  name: K,
  params: ParamsOf<K>,
  withinMs: number,
  what: string,
  is: (value: ValueOf<K>) => boolean,
): Promise<ValueOf<K>> {
  const found = Promise.withResolvers<ValueOf<K>>();
  const stop = host.watch(name, params, (value) => {
    if (is(value)) found.resolve(value);
  });
  const timer = setTimeout(() => {
    found.reject(natsError('server-timeout', { request: what, ms: withinMs }));
  }, withinMs);
  return found.promise.finally(() => {
    clearTimeout(timer);
    stop();
  });
}
