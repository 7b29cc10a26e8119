import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, onTestFinished, test, vi } from 'vitest';
import { testServerProgram } from '../testing/index.ts';
import { startCluster } from './index.ts';

const server = testServerProgram().path;

/** Creates a stream with three replicas, without retrying, and returns the `num_replicas` that the server confirms. */
async function addStream(url: string, name: string): Promise<number> {
  const connection = await connect({ servers: url, reconnect: false });
  try {
    const manager = await jetstreamManager(connection, { checkAPI: false });
    return (await manager.streams.add({ name, num_replicas: 3 })).config.num_replicas;
  } finally {
    await connection.close();
  }
}

test('after `heal` and `reset`, each node creates a stream of three replicas at once', async () => {
  await using cluster = await startCluster({ server });
  const repairs = [() => cluster.heal(), () => cluster.reset(), () => Promise.all([cluster.reset(), cluster.reset()])];

  for (const [round, repair] of repairs.entries()) {
    await cluster.isolate(`n${round + 1}`);
    await repair();

    expect(await Promise.all(cluster.urls.map((url, i) => addStream(url, `S${round}${i}`)))).toEqual([3, 3, 3]);
  }
});

test.each(['config', 'server', 'keepLogs', 'project'])('%s must be a string', async (name) => {
  await expect(startCluster({ [name]: { max_payload: 1 } })).rejects.toMatchObject({
    code: 'option-invalid',
    message: expect.stringContaining(`${name} is not a string`),
  });
});

test('an unknown option is named, and the cluster starts', async () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const options = { server, nodes: 1, mqtt: true } as const;

  await using cluster = await startCluster(options);

  expect(cluster.urls).toHaveLength(1);
  expect(write).toHaveBeenCalledWith(expect.stringContaining('startCluster ignores mqtt.'));
});
