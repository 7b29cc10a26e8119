import { jetstreamManager } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/transport-node';

/**
 * Adds a stream on all three nodes, for tests that create and delete streams side by side. With its last stream, a
 * server removes the folder of all streams, and a stream that is created at that moment fails with error 10077.
 */
export async function keepStreamsFolder(connection: NatsConnection): Promise<void> {
  const { streams } = await jetstreamManager(connection, { timeout: 60_000 });
  await streams.add({ name: 'KEEPS_THE_FOLDER', num_replicas: 3 });
}
