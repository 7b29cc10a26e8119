import { AckPolicy, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import type { NatsConnection } from '@nats-io/transport-node';

/** Gives a lab one of each thing that the screens show, and brings back what a control has removed. */
export async function fill(client: NatsConnection): Promise<void> {
  const manager = await jetstreamManager(client);
  const names = await manager.streams.names().next();
  if (!names.includes('ORDERS')) {
    await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3, allow_direct: true });
    for (const id of [1, 2, 3]) await jetstream(client).publish('orders.eu.created', JSON.stringify({ id }));
  }
  if (!(await manager.consumers.list('ORDERS').next()).some(({ name }) => name === 'billing'))
    await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: AckPolicy.Explicit });
  const kv = await new Kvm(client).create('settings', { history: 5, replicas: 3 });
  if ((await kv.get('colour'))?.operation !== 'PUT') for (const value of ['red', 'blue']) await kv.put('colour', value);
  const objects = await new Objm(client).create('files', { replicas: 3 });
  if ((await objects.info('note.txt'))?.deleted !== false)
    await objects.putBlob({ name: 'note.txt' }, Buffer.from('a note'));
}
