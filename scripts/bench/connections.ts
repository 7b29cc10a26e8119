import { connect } from '@nats-io/transport-node';
import { ConfiguredServer, startTestCluster } from '#broker/testing/index.ts';
import { ownGroup } from './processes.ts';
import { ratioOf } from './ratio.ts';

/**
 * Opens many connections at once and closes them, against a bare server. This process counts as a started program, so
 * the links must find the owner of each.
 */
export async function connections({ rounds, count }: { rounds: number; count: number }): Promise<object> {
  await using bare = await ConfiguredServer.start('');
  await using lab = await startTestCluster({ servers: 1 });
  await lab.host.programs.setGroups([[ownGroup(), 'bench']]);
  const burst = (servers: string[]) => async () => {
    const all = await Promise.all(Array.from({ length: count }, () => connect({ servers, reconnect: false })));
    await Promise.all(all.map((connection) => connection.close()));
  };
  const atOnce = await ratioOf(burst([`127.0.0.1:${bare.clientPort}`]), burst(lab.urls), { rounds, atLeast: 0.67 });
  const names = await lab.host.programs.names();
  if (names.join() !== 'bench') throw new Error(`the links have named the connections ${names.join(', ')}`);
  return { count, atOnce };
}
