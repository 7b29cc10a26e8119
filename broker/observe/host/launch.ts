import { launchClusterHost, type ClusterHost, type LaunchOptions } from '#broker/cluster/host/client.ts';
import { CallClient } from './call-client.ts';
import { ProgramClient } from './program-client.ts';

/** The host's handle to the broker host. */
export interface BrokerHost extends ClusterHost {
  /** Access to the user's programs that are connected through the client links. */
  readonly programs: ProgramClient;
  /** The log of these programs' calls. */
  readonly calls: CallClient;
}

/** Starts the broker host and waits until it accepts requests. */
export async function launchBrokerHost(options: LaunchOptions): Promise<BrokerHost> {
  const host = await launchClusterHost(options);
  const ask = host.askObserver.bind(host);
  return Object.assign(host, { programs: new ProgramClient(ask), calls: new CallClient(ask) });
}
