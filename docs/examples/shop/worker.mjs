// The worker: asks the payment service to charge each order, and records the payment in a KV bucket.
import { jetstream } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { connect } from '@nats-io/transport-node';

const { NATS_URL = 'nats://127.0.0.1:4222', NATS_USER: user, NATS_PASSWORD: pass } = process.env;
const client = await connect({ servers: NATS_URL.split(','), user, pass, name: 'worker' });
const streams = jetstream(client);
const settings = await new Kvm(streams).open('settings');
const consumer = await streams.consumers.get('ORDERS', 'worker');

for await (const message of await consumer.consume()) {
  const order = message.json();
  try {
    await client.request('payments.charge', JSON.stringify(order), { timeout: 2_000 });
    await settings.put(`paid.${order.id}`, 'true');
    console.log(`Charged ${order.total} for order ${order.id}`);
    message.ack();
  } catch {
    // Asks for a redelivery in 500 ms: the payment service may be down, or a leader is being elected.
    message.nak(500);
  }
}
