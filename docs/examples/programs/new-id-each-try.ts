// A wrong example: each attempt has a new message id, so the stream cannot detect a duplicate.
import { setTimeout as pause } from 'node:timers/promises';
import { jetstream } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';

const servers = process.env['NATS_URL'] ?? 'localhost';
const nc = await connect({ servers, name: 'new-id-each-try', maxReconnectAttempts: -1 });
const js = jetstream(nc, { timeout: 2000 });

for (;;) {
  await send({ id: crypto.randomUUID() });
  await pause(100);
}

async function send(order: { id: string }) {
  for (let wait = 100; ; wait = Math.min(2 * wait, 2000)) {
    try {
      return await js.publish('lab.orders.new', JSON.stringify(order), { msgID: crypto.randomUUID() });
    } catch {
      await pause(wait);
    }
  }
}
