import { z } from 'zod';
import type { NodePorts } from '../../lab/model/node.ts';

/** In a list of origins, this word matches every page that is served from this computer, on any port. */
export const LOCALHOST = 'localhost';
/** The wildcard address, which binds to every IPv4 address of this computer. */
export const ALL_ADDRESSES = '0.0.0.0';
/** The user of the account LAB that exists while the lab is open to the network. */
export const NETWORK_USER = 'lab-network';

/** The protocols that applications speak to the lab. */
export const ClientProtocol = z.enum(['nats', 'websocket', 'mqtt']);
export type ClientProtocol = z.infer<typeof ClientProtocol>;

export const PROTOCOL_NAMES: Record<ClientProtocol, string> = { nats: 'NATS', websocket: 'WebSocket', mqtt: 'MQTT' };

/** The origin of a web page, or the word `localhost`. */
export const Origin = z
  .string()
  .max(300)
  .refine(
    (text) => text === LOCALHOST || originOf(text) !== null,
    'an origin such as https://app.example.com:8443, without a path or a wildcard, or the word localhost',
  );

/** An address on which the lab can be opened to the network. */
export const NetworkAddress = z
  .ipv4(`an IPv4 address of this computer, or ${ALL_ADDRESSES} for all`)
  .refine((address) => !address.startsWith('127.'), 'an address other than loopback, on which the lab always listens');

/** The listeners that the lab has besides the one for NATS clients on loopback. */
export const Listeners = z.object({
  websocket: z.object({ origins: z.array(Origin).min(1).max(100) }).nullable(),
  mqtt: z.boolean(),
  /** If set, every listener is also opened on this address, so that other machines can connect. */
  network: z.object({ address: NetworkAddress }).nullable(),
});
export type Listeners = z.infer<typeof Listeners>;

/**
 * The listeners as a lab stores them. `password` is the password of `NETWORK_USER`. It is empty until the lab is first
 * opened to the network.
 */
export const LabListeners = Listeners.extend({ password: z.string() });
export type LabListeners = z.infer<typeof LabListeners>;

export const NO_LISTENERS: LabListeners = { websocket: null, mqtt: false, network: null, password: '' };

/**
 * A client's connection that was refused by a client link, or that the server will refuse because the client speaks the
 * wrong protocol for the port.
 */
export const Refusal = z.object({
  /** The protocol of the port that the client connected to. */
  protocol: ClientProtocol,
  /** The client's IP address. */
  from: z.string(),
  /** A sentence with the cause and what to do. It never contains a password. */
  reason: z.string(),
});
export type Refusal = z.infer<typeof Refusal>;

/** The protocols that the lab offers. */
export function protocolsOf({ websocket, mqtt }: Listeners): ClientProtocol[] {
  return ClientProtocol.options.filter((protocol) => ({ nats: true, websocket: websocket !== null, mqtt })[protocol]);
}

/**
 * Returns a node's ports for a protocol: `link` for applications, and `server`, the server's own port behind the link.
 * See `PortBlock` for the layout of all ports.
 */
export function listenerPorts(
  { client, directClient }: Pick<NodePorts, 'client' | 'directClient'>,
  protocol: ClientProtocol,
): { link: number; server: number } {
  const offset = { nats: 0, websocket: 10_000, mqtt: 12_000 }[protocol];
  return { link: client + offset, server: directClient + offset };
}

/** Whether a page with this `Origin` header may connect. */
export function allowsOrigin(allowed: readonly string[], header: string): boolean {
  const origin = originOf(header);
  if (origin === null) return false;
  return allowed.some((entry) => (entry === LOCALHOST ? LOCAL_ORIGIN.test(origin) : originOf(entry) === origin));
}

const LOCAL_ORIGIN = /^[a-z][a-z\d+.-]*:\/\/(?:(?:[\w-]+\.)*localhost|127(?:\.\d+){3}|\[::1\])(?::\d+)?$/;

/**
 * Returns an origin as a browser sends it: in lower case and without a default port. `null` if the text is not an
 * origin.
 */
function originOf(text: string): string | null {
  const match = /^([a-z][a-z\d+.-]*):\/\/([\w.-]+|\[[\da-f:]+\])(?::(\d{1,5}))?\/?$/.exec(text.toLowerCase());
  if (match === null) return null;
  const [, scheme, host, port] = match;
  const isDefault = port === undefined || ['http 80', 'https 443'].includes(`${scheme} ${port}`);
  return `${scheme}://${host}${isDefault ? '' : `:${port}`}`;
}
