// The order service: it replies to an order request once the stream has stored the order.
import { jetstream } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';

const { NATS_URL = 'nats://127.0.0.1:4222', NATS_USER: user, NATS_PASSWORD: pass } = process.env;
const client = await connect({ servers: NATS_URL.split(','), user, pass, name: 'orders' });
const streams = jetstream(client);

for await (const request of client.subscribe('orders.create', { queue: 'orders' })) {
  const id = crypto.randomUUID();
  try {
    await streams.publish(`orders.${id}.created`, JSON.stringify({ id, ...request.json() }), {
      msgID: id,
      timeout: 800,
    });
    request.respond(JSON.stringify({ accepted: true, id }));
  } catch {
    // The publish failed, for example during a leader election, so the order is not accepted.
    request.respond(JSON.stringify({ accepted: false, id }));
  }
}
