import type { NodePorts } from '#broker/cluster/lab/model/node.ts';
import {
  ALL_ADDRESSES,
  listenerPorts,
  NO_LISTENERS,
  type ClientProtocol,
} from '#broker/cluster/link/model/listeners.ts';
import { networkAddresses } from '#broker/cluster/ports/index.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import type { LabSetupStore } from '#platform/workspace/lab-setup.ts';
import type { ListenerState } from '../model/state.ts';

/** Reads the state of the listeners from the stored settings and from the running lab. */
export function readState(lab: LabService, setup: LabSetupStore): Omit<ListenerState, 'refusals'> {
  const { websocket, mqtt, network } = setup.read('listeners') ?? NO_LISTENERS;
  const open = lab.runOrNull?.networkAddress;
  const interfaces = networkAddresses();
  const portsOf = (protocol: ClientProtocol) => nodePorts(lab).map((ports) => listenerPorts(ports, protocol).link);
  const problems: string[] = [];
  const lacksAddress = network !== null && open === null;
  if (lacksAddress)
    problems.push(
      `The lab is not open to the network: this computer did not have the address ${network.address} when the lab started.`,
    );
  if (network !== null && (setup.read('access')?.encryption ?? 'none') !== 'none')
    problems.push('NATS clients from the network cannot connect while the lab uses TLS.');
  return {
    websocket,
    mqtt,
    network,
    ports: { nats: portsOf('nats'), websocket: portsOf('websocket'), mqtt: portsOf('mqtt') },
    interfaces,
    openOn: open ?? null,
    lacksAddress,
    hosts: interfaces
      .map(({ address }) => address)
      .filter((address) => [address, ALL_ADDRESSES].includes(network?.address ?? '')),
    problems,
  };
}

/** Returns the ports of the nodes in the first region. Only those nodes have the listeners. */
export function nodePorts({ status: { sites, block } }: LabService): NodePorts[] {
  return (sites[0]?.nodes ?? []).flatMap((node) => block.nodes[node] ?? []);
}
