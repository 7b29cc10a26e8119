import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { connect } from '@nats-io/transport-node';

export interface LabSize {
  /** `S1` and so on, each with the consumers `c1` and `c2`. The first five have three replicas. */
  streams: number;
  /** Both the messages in `S1` and the keys in the bucket `settings`. */
  messages: number;
  /** In the store `files`. */
  objects: number;
}

const AT_ONCE = 100;

/** Fills a lab as the program `shop`, which then also handles a tenth of the messages with `S1/c1`. */
export async function fillLab(servers: string[], { streams, messages, objects }: LabSize): Promise<void> {
  await using client = await connect({ servers, name: 'shop' });
  const [manager, js] = [await jetstreamManager(client, { timeout: 60_000 }), jetstream(client, { timeout: 60_000 })];
  for (let i = 1; i <= streams; i++) {
    await manager.streams.add({ name: `S${i}`, subjects: [`s${i}.>`], num_replicas: i <= 5 ? 3 : 1 });
    for (const name of ['c1', 'c2'])
      await manager.consumers.add(`S${i}`, { durable_name: name, ack_policy: 'explicit' });
  }
  const store = await new Objm(js).create('files');
  for (let i = 0; i < objects; i++) await store.putBlob({ name: `file-${i}` }, new Uint8Array(10_000));
  const bucket = await new Kvm(js).create('settings');
  for (let sent = 0; sent < messages; sent += AT_ONCE) {
    const numbers = Array.from({ length: AT_ONCE }, (_, i) => sent + i);
    await Promise.all(numbers.map((n) => bucket.put(`key.${n}`, String(n))));
    await Promise.all(numbers.map((n) => js.publish(`s1.${n % 100}`, `{"order":"o-${n}"}`)));
  }
  const consumer = await js.consumers.get('S1', 'c1');
  for (let handled = 0; handled < messages / 10; handled += AT_ONCE)
    for await (const message of await consumer.fetch({ max_messages: AT_ONCE })) message.ack();
  await client.flush();
}
