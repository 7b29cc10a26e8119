import { randomBytes, randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, jetstreamManager, type JsMsg } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { connect, headers, type NatsConnection } from '@nats-io/transport-node';

/**
 * Starts the five programs of a shop. Order 3 is declined twice before it is paid.
 *
 * @param beforePayment is awaited before the payment of order 3 is published
 */
export async function startShop(firstPort: number, beforePayment = async () => {}) {
  const ends = new AsyncDisposableStack();
  const servers = [0, 1, 2].map((node) => `127.0.0.1:${firstPort + node}`);
  const open = async (name: string) =>
    ends.adopt(await connect({ servers, name, reconnectTimeWait: 50 }), (nc) => nc.close());
  const [api, pricing, payments] = [await open('api'), await open('pricing'), await open('payments')];
  const [shipping, mailer] = [await open('shipping'), await open('mailer')];
  const manager = await jetstreamManager(api);
  const status = await new Kvm(shipping).create('status', { replicas: 3, history: 5 });
  const work = async (nc: NatsConnection, stream: string, name: string, handle: (message: JsMsg) => Promise<void>) => {
    await manager.streams.add({ name: stream, subjects: [`${stream.toLowerCase()}.>`], num_replicas: 3 });
    await manager.consumers.add(stream, { durable_name: name, ack_policy: 'explicit' });
    const consumer = await jetstream(nc).consumers.get(stream, name);
    await consumer.consume({
      expires: 1_000,
      idle_heartbeat: 500,
      callback: (message) => void handle(message).catch(() => null),
    });
  };
  const retried = async (send: () => Promise<unknown>) => {
    while (!api.isClosed() && (await send().catch(() => null)) === null) await delay(250);
  };
  pricing.subscribe('price.quote', { callback: (_, message) => void message.respond('{"cents":1200}') });
  mailer.subscribe('mail.send', { callback: () => mailer.publish('mail.sent') });
  await work(payments, 'ORDERS', 'charge', async (message) => {
    const { id, number } = message.json<{ id: string; number: number }>();
    const traced = { headers: headers() };
    traced.headers.set('traceparent', message.headers?.get('traceparent') ?? '');
    await payments.request('price.quote', '', { ...traced, timeout: 1_000 });
    await delay(40);
    if (number === 3 && message.info.deliveryCount < 3) return message.nak(300);
    if (number === 3) await beforePayment();
    await retried(() =>
      jetstream(payments).publish(`payments.${id}.captured`, JSON.stringify({ id }), {
        ...traced,
        msgID: id,
        timeout: 1_000,
      }),
    );
    message.ack();
  });
  await work(shipping, 'PAYMENTS', 'pack', async (message) => {
    const { id } = message.json<{ id: string }>();
    await retried(() => status.put(id, 'shipped'));
    shipping.publish('mail.send', JSON.stringify({ order: id }));
    message.ack();
  });
  return Object.assign(ends, {
    manager,
    /** Asks the leader of a stream or consumer to step down. */
    async stepDown(stream: string, consumer?: string): Promise<void> {
      await api.request(
        consumer
          ? `$JS.API.CONSUMER.LEADER.STEPDOWN.${stream}.${consumer}`
          : `$JS.API.STREAM.LEADER.STEPDOWN.${stream}`,
      );
    },
    /** Places an order, and returns its id. */
    async order(number: number): Promise<string> {
      const [id, traced] = [randomUUID(), headers()];
      traced.set('traceparent', `00-${randomBytes(16).toString('hex')}-${randomBytes(8).toString('hex')}-01`);
      await jetstream(api).publish('orders.us.placed', JSON.stringify({ id, number }), { msgID: id, headers: traced });
      return id;
    },
  });
}
