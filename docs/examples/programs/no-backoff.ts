// A wrong example: this publisher retries a refused publish at once, without any pause.
import { setTimeout as pause } from 'node:timers/promises';
import { jetstream } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';

const servers = process.env['NATS_URL'] ?? 'localhost';
const nc = await connect({ servers, name: 'no-backoff', maxReconnectAttempts: -1 });
const js = jetstream(nc, { timeout: 2000 });

for (;;) {
  await send({ id: crypto.randomUUID() });
  await pause(100);
}

async function send(order: { id: string }) {
  for (;;) {
    const ack = await js.publish('lab.orders.new', JSON.stringify(order), { msgID: order.id }).catch(() => null);
    if (ack !== null) return;
  }
}
