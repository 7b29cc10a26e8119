// A correct example: like careful-publisher.ts, but it sends the next order without waiting for the ack. So a retried
// order can be stored after later ones.
import { setTimeout as pause } from 'node:timers/promises';
import { jetstream } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';

const servers = process.env['NATS_URL'] ?? 'localhost';
const nc = await connect({ servers, name: 'pipelined-publisher', maxReconnectAttempts: -1 });
const js = jetstream(nc, { timeout: 2000 });
const waiting = new Set<string>();

for (; ; await pause(20)) {
  if (waiting.size >= 100) continue;
  const id = crypto.randomUUID();
  waiting.add(id);
  void send({ id }).then(() => waiting.delete(id));
}

async function send(order: { id: string }) {
  for (let wait = 100; ; wait = Math.min(2 * wait, 2000)) {
    try {
      return await js.publish('lab.orders.new', JSON.stringify(order), { msgID: order.id });
    } catch {
      await pause(wait);
    }
  }
}
