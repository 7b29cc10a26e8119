import { AckPolicy, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { version } from '#core/version.ts';
import { connectControl } from '#platform/control/connect-control.ts';
import { whenTopic } from '#platform/protocol/when-topic.ts';
import { expect } from '../fixtures.ts';
import type { Lab } from '../lab.ts';

const WAIT_MS = 90_000;

/** A lab with one of each thing that the screens show. `restore` takes back what a control has done to it. */
export async function filledLab(lab: Lab, down: string | null) {
  const host = await connectControl(lab.workspace, { as: 'cli', version, waitMs: WAIT_MS });
  const client = await connect({ servers: `127.0.0.1:${lab.firstPort}`, name: 'shop', maxReconnectAttempts: -1 });
  const read = <K extends 'lab.snapshot' | 'fault.injections'>(name: K) =>
    whenTopic(host, name, null as never, WAIT_MS, name, () => true);
  await fill(client);

  async function restore(): Promise<void> {
    // A load that stays on makes all later presses several times slower.
    await host.call('load.stop', null);
    for (const { id, recipe, nodes, endedAt } of await read('fault.injections'))
      if (endedAt === null && !(recipe.kind === 'node.kill' && nodes[0] === down))
        await host.call('fault.clear', { id });
    const { phase, nodes } = await read('lab.snapshot');
    if (phase === 'stopped') await host.call('lab.start', null);
    for (const { name, state } of nodes) {
      if (name === down && state.at === 'ready') await host.call('node.kill', { node: name });
      if (name !== down && state.at !== 'ready') await host.call('node.start', { node: name }).catch(String);
    }
    await fill(client);
  }

  return {
    restore: () => expect(restore).toPass({ timeout: 2 * WAIT_MS }),
    async [Symbol.asyncDispose]() {
      host.close();
      await client.close();
    },
  };
}

async function fill(client: NatsConnection): Promise<void> {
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
