// A correct example: it acks an order only after the invoice is stored, and derives the invoice's id from the order.
import { setTimeout as pause } from 'node:timers/promises';
import { jetstream } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';

const servers = process.env['NATS_URL'] ?? 'localhost';
const nc = await connect({ servers, name: 'careful-worker', maxReconnectAttempts: -1 });
const js = jetstream(nc, { timeout: 2000 });
const consumer = await js.consumers.get('LAB_ORDERS', 'billing');

for await (const message of await consumer.consume({ max_messages: 10, expires: 5000 })) {
  await bill(message.data, `invoice-${message.seq}`);
  message.ack();
}

async function bill(order: Uint8Array, id: string) {
  for (let wait = 100; ; wait = Math.min(2 * wait, 2000)) {
    try {
      return await js.publish('lab.invoices.new', order, { msgID: id });
    } catch {
      await pause(wait);
    }
  }
}
