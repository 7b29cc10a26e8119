// A worker on the consumer `work` of the stream with its name. HOW is consume, fetch or push. It prints the sequence and
// the size of each message, works for WORK_MS, and acks.
import { createRequire } from 'node:module';
import { setTimeout as delay } from 'node:timers/promises';

const [name, servers, oldClient] = process.argv.slice(2);
const { HOW, WORK_MS = 50 } = process.env;
const old = oldClient && createRequire(oldClient)('nats');
const nc = await (old ?? (await import('@nats-io/transport-node'))).connect({ servers: servers.split(','), name });
const js = old ? nc.jetstream() : (await import('@nats-io/jetstream')).jetstream(nc);

async function handle(messages) {
  for await (const message of messages) {
    console.log(message.seq, message.data.length);
    await delay(Number(WORK_MS));
    message.ack();
  }
}

if (HOW === 'push' && old) await handle(await js.subscribe(name, old.consumerOpts().bind(name, 'work').queue('work')));
else if (HOW === 'push') await handle(await (await js.consumers.getPushConsumer(name, 'work')).consume());
else {
  const consumer = await js.consumers.get(name, 'work');
  if (HOW === 'consume') await handle(await consumer.consume({ max_messages: 4 }));
  else for (;;) await handle(await consumer.fetch({ max_messages: 4, expires: 1_000 }));
}
