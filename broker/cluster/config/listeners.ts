import { parseConf } from '#basics/nats/server-config/parse-conf.ts';
import type { NodePorts } from '../lab/model/node.ts';
import { CHECKED_ORIGIN } from '../link/handshake/handshake.ts';
import { protocolsOf, listenerPorts, type Listeners } from '../link/model/listeners.ts';
import { additionsFor } from './additions.ts';
import type { ConfMap } from './conf-text.ts';

const HOST = '127.0.0.1';
const BLOCK_NAMES = { nats: [], websocket: ['websocket', 'ws'], mqtt: ['mqtt'] };

/** The WebSocket and MQTT listeners of one server. */
export interface ServerListeners extends Pick<Listeners, 'websocket' | 'mqtt'> {
  /** The number of servers in this server's cluster. */
  clusterSize: number;
}

/** The blocks `websocket` and `mqtt` of a server. Both listen on loopback, behind the node's client link. */
export function listenersMap(ports: NodePorts, { websocket, mqtt, clusterSize }: ServerListeners): ConfMap {
  const web = listenerPorts(ports, 'websocket');
  return {
    ...(websocket && {
      websocket: {
        listen: `${HOST}:${web.server}`,
        advertise: `${HOST}:${web.link}`,
        no_tls: true,
        allowed_origins: [CHECKED_ORIGIN],
        // The default of 2 s is too short for a slow link.
        handshake_timeout: '10s',
      },
    }),
    ...(mqtt && {
      mqtt: {
        listen: `${HOST}:${listenerPorts(ports, 'mqtt').server}`,
        // Set explicitly, because the server's default is the number of configured routes, which is 1 in a lab of
        // three.
        stream_replicas: Math.min(3, clusterSize),
      },
    }),
  };
}

/**
 * Finds a `websocket` or `mqtt` block in the user's added configuration lines that would replace a listener that Jetlab
 * has turned on. Returns `null` if there is none.
 */
export function findOwnListener(
  additions: string,
  listeners: Listeners,
): { key: string; line: number; reason: string } | null {
  const text = additionsFor(additions, 'n1');
  const file = parseConf(text);
  const names: string[] = protocolsOf(listeners).flatMap((protocol) => BLOCK_NAMES[protocol]);
  const entry = 'entries' in file ? file.entries.find(({ key }) => names.includes(key.toLowerCase())) : undefined;
  if (entry === undefined) return null;
  const line = text.slice(0, entry.start).split('\n').length;
  return { key: entry.key, line, reason: `Jetlab sets ${entry.key} itself while that listener is open` };
}
