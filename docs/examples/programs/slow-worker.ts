// A worker that needs 400 ms for an order. It loses nothing, but falls behind a publisher of ten orders a second.
import { setTimeout as pause } from 'node:timers/promises';
import { jetstream } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';

const servers = process.env['NATS_URL'] ?? 'localhost';
const nc = await connect({ servers, name: 'slow-worker', maxReconnectAttempts: -1 });
const js = jetstream(nc);
const consumer = await js.consumers.get('LAB_ORDERS', 'billing');

for await (const message of await consumer.consume({ max_messages: 1 })) {
  await pause(400);
  await js.publish('lab.invoices.new', message.data, { msgID: `invoice-${message.seq}` });
  message.ack();
}
