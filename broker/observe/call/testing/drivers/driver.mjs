// Runs the commands of its input with a JavaScript client, and prints its own log. See ../generated-program.ts.
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';

const [name, servers, oldClient] = process.argv.slice(2);
const options = { servers: servers.split(','), name, noRandomize: true, reconnectTimeWait: 50 };
const { nc, js, manager, kv } = await (oldClient ? connectOld() : connectNew());
const consumer = await js.consumers.get(name, 'work');
let losses = 0;
void (async () => {
  for await (const { type } of nc.status()) if (type === 'disconnect') losses++;
})();

const COMMANDS = {
  async publish(subject, data) {
    nc.publish(subject, data);
    await nc.flush();
    return 'sent';
  },
  async store(subject, id, data) {
    const { duplicate, seq } = await js.publish(subject, data, { msgID: id });
    return `${duplicate ? 'duplicate' : 'stored'} ${seq}`;
  },
  request: (subject, data) =>
    nc.request(subject, data, { timeout: 5_000 }).then(() => 'answered', known(/503|no responders/, 'no-responders')),
  put: async (key, value) => `stored ${await kv.put(key, value)}`,
  create: (key, value) =>
    kv.create(key, value).then((revision) => `stored ${revision}`, known(/wrong last sequence/, 'conflict')),
  async get(key) {
    const entry = await kv.get(key);
    return entry?.operation === 'PUT' ? `answered ${entry.revision}` : 'not-found';
  },
  info: (stream) => manager.streams.info(stream).then(() => 'answered', known(/not found/, 'refused')),
  async fetch(answers) {
    const handled = [];
    for await (const message of await consumer.fetch({ max_messages: answers.length, expires: 1_000 })) {
      // After a reconnect the client pulls again, and so can get more messages than it has asked for.
      const answer = answers[handled.length] ?? 'a';
      if (answer === 'p') message.working();
      if (answer === 'n') message.nak();
      else if (answer === 't') message.term();
      else message.ack();
      handled.push(`${message.seq}/${message.info.deliveryCount}/${answer}`);
    }
    await nc.flush();
    return `handled ${handled.join(' ')}`;
  },
};

console.log('ready');
for await (const line of createInterface(process.stdin)) {
  const [command, ...words] = line.split(' ');
  const before = losses;
  const result = await COMMANDS[command](...words).catch(() => 'unsure');
  console.log(losses === before ? result : 'unsure');
}
await nc.close();

function known(pattern, result) {
  return (error) => (pattern.test(`${error.message} ${error.cause}`) ? result : 'unsure');
}

async function connectNew() {
  const { connect } = await import('@nats-io/transport-node');
  const { jetstream, jetstreamManager } = await import('@nats-io/jetstream');
  const { Kvm } = await import('@nats-io/kv');
  const nc = await connect(options);
  return { nc, js: jetstream(nc), manager: await jetstreamManager(nc), kv: await new Kvm(nc).open(name) };
}

async function connectOld() {
  const nc = await createRequire(oldClient)('nats').connect(options);
  const js = nc.jetstream();
  return { nc, js, manager: await nc.jetstreamManager(), kv: await js.views.kv(name, { bindOnly: true }) };
}
