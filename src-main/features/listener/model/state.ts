import { z } from 'zod';
import {
  ALL_ADDRESSES,
  ClientProtocol,
  Listeners,
  protocolsOf,
  Refusal,
} from '#broker/cluster/link/model/listeners.ts';

/** The listeners that a user can open and close. */
export const ListenerName = Listeners.keyof();
export type ListenerName = z.infer<typeof ListenerName>;

export const LISTENER_TITLES: Record<ListenerName, string> = {
  websocket: 'WebSocket',
  mqtt: 'MQTT',
  network: 'Network',
};

/** The state of the lab's listeners, as windows and commands show it. It contains no passwords. */
export const ListenerState = Listeners.extend({
  /** The ports of the client links for each protocol, in the order of the nodes. */
  ports: z.record(ClientProtocol, z.array(z.number())),
  /** The IPv4 addresses of this computer besides loopback, with the name of their interface. */
  interfaces: z.array(z.object({ name: z.string(), address: z.string() })),
  /**
   * The address on which the network listener is open now; `null` while the lab is stopped or that listener is closed.
   */
  openOn: z.string().nullable(),
  /**
   * Whether the network listener is switched on but not open, because this computer did not have the configured address
   * when the lab started.
   */
  lacksAddress: z.boolean(),
  /** The concrete addresses that `network.address` resolves to. Other machines connect to these. */
  hosts: z.array(z.string()),
  /** Why the network listener does not work although it is switched on. */
  problems: z.array(z.string()),
  /**
   * The latest refused connections since the lab was started, newest first. Identical refusals share one entry, with a
   * `count`.
   */
  refusals: z.array(Refusal.extend({ at: z.number(), count: z.number() })),
});
export type ListenerState = z.infer<typeof ListenerState>;

/** For each listener, why it does not work although it is switched on. */
export const ListenerProblems = z.record(ListenerName, z.array(z.string()));
export type ListenerProblems = z.infer<typeof ListenerProblems>;

const SCHEMES: Record<ClientProtocol, string> = { nats: 'nats', websocket: 'ws', mqtt: 'mqtt' };

/** The URLs of all nodes for a protocol. */
export function urlsOf(
  { ports }: Pick<ListenerState, 'ports'>,
  protocol: ClientProtocol,
  host = '127.0.0.1',
): string[] {
  return ports[protocol].map((port) => `${SCHEMES[protocol]}://${host}:${port}`);
}

/** The URLs of each open protocol, for a client that reaches this computer as `host`. */
export function allUrlsOf(state: ListenerState, host: string): { protocol: ClientProtocol; urls: string[] }[] {
  return protocolsOf(state).map((protocol) => ({ protocol, urls: urlsOf(state, protocol, host) }));
}

/** The URLs of a listener, as one list for each address and protocol. Empty if it is not open. */
export function urlListsOf(state: ListenerState, name: ListenerName): string[][] {
  if (!isOpen(state, name)) return [];
  if (name !== 'network') return [urlsOf(state, name)];
  return state.lacksAddress ? [] : state.hosts.flatMap((host) => allUrlsOf(state, host).map(({ urls }) => urls));
}

/** The URL lists of all open listeners, each with the name and the title of its listener. */
export function addressesOf(state: ListenerState): { name: ListenerName; title: string; urls: string[] }[] {
  return ListenerName.options.flatMap((name) =>
    urlListsOf(state, name).map((urls) => ({ name, title: LISTENER_TITLES[name], urls })),
  );
}

export function isOpen(listeners: Listeners, name: ListenerName): boolean {
  return Boolean(listeners[name]);
}

/** Whether a change restarts the nodes. A server opens and closes its WebSocket and MQTT ports only when it starts. */
export function needsRestart(before: Listeners, next: Listeners): boolean {
  return protocolsOf(before).join() !== protocolsOf(next).join();
}

/** Describes one listener's setting: "closed", "open", "open for pages of localhost", "open on all addresses". */
export function describeListener({ websocket, mqtt, network }: Listeners, name: ListenerName): string {
  if (name === 'websocket' && websocket) return `open for pages of ${websocket.origins.join(', ')}`;
  if (name === 'network' && network) return `open on ${formatAddress(network.address)}`;
  return name === 'mqtt' && mqtt ? 'open' : 'closed';
}

/** The warning that is shown while the lab is open to the network on this address. */
export function describeExposure(address: string): string {
  return `The lab is open to the network on ${formatAddress(address)}, with a login and without encryption.`;
}

function formatAddress(address: string): string {
  return address === ALL_ADDRESSES ? 'all addresses' : address;
}
