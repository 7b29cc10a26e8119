import { connect, wsconnect, type ConnectionOptions, type NatsConnection } from '@nats-io/transport-node';
import { WebSocket } from 'ws';
import { withPrefix } from '#basics/nats/api-subjects.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { clientOptions, withSafeClose, type Login } from '#broker/cluster/login/index.ts';
import { isUntrusted, trustSystemAuthorities } from './authorities.ts';
import { readInTurns } from './read-in-turns.ts';
import { closingSilentSockets } from './silent-sockets.ts';

/** A server to connect to: the node name that Jetlab displays for it, and its address. */
export interface Server {
  node: NodeName;
  /**
   * `host:port`, optionally prefixed with `ws://` or `wss://`. It can be a comma-separated list of servers of one
   * cluster.
   */
  address: string;
}

/**
 * The connect timeout with TLS. On a busy machine, the encrypted connections of a lab took more than a second to open.
 */
const HANDSHAKE_MS = 5_000;

/** Opens a connection to the first server that answers. It rejects with the error of the client library. */
export async function dial(
  servers: readonly Server[],
  login: Login,
  options: Omit<ConnectionOptions, 'tls'>,
): Promise<NatsConnection> {
  const addresses = servers.flatMap(({ address }) => address.split(','));
  const { tls, ...credentials } = clientOptions(login, addresses);
  const timeout = Math.max(options.timeout ?? 0, HANDSHAKE_MS);
  // Async traces are off. With them, each request first creates two Error objects, which accounts for half of the time
  // that an acked publish takes.
  const all = { servers: addresses, noAsyncTraces: true, ...credentials, ...options, ...(login.tls && { timeout }) };
  const isWeb = addresses.some((address) => /^wss?:/.test(address));
  const open = () =>
    isWeb
      ? wsconnect({ ...all, wsFactory: (url) => webSocket(url, login) })
      : closingSilentSockets(addresses, timeout, () => connect({ ...all, ...(tls && { tls }) }));
  const opened = await open().catch((error: unknown) => {
    if (!login.tls?.ca && isUntrusted(error) && trustSystemAuthorities()) return open();
    throw error;
  });
  if (!isWeb) readInTurns(opened);
  const connection = withSafeClose(opened);
  return login.apiPrefix === undefined ? connection : withApiPrefix(connection, login.apiPrefix);
}

/**
 * Opens a WebSocket with the `ws` library, because the built-in WebSocket takes no TLS certificates and gives no reason
 * for its errors.
 */
async function webSocket(url: string, { tls }: Login) {
  const encrypted = url.startsWith('wss:');
  if (tls && !encrypted) throw new Error(`${url} is not encrypted, and the login asks for TLS`);
  const { ca, cert, key } = tls ?? {};
  const socket = new WebSocket(url, { ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) });
  // Ignores late errors, because the NATS client stops listening before the socket is closed.
  socket.on('error', () => undefined);
  return { socket: socket as unknown as globalThis.WebSocket, encrypted };
}

/**
 * Patches a connection so that it replaces `$JS.API` in the subjects of its requests with `prefix`, such as that of
 * another JetStream domain. The rest of Jetlab always uses `$JS.API`.
 */
function withApiPrefix(connection: NatsConnection, prefix: string): NatsConnection {
  const moved = (subject: string): string => withPrefix(subject, prefix);
  const { publish, request, requestMany } = connection;
  connection.publish = (subject, ...rest) => publish.call(connection, moved(subject), ...rest);
  connection.request = (subject, ...rest) => request.call(connection, moved(subject), ...rest);
  connection.requestMany = (subject, ...rest) => requestMany.call(connection, moved(subject), ...rest);
  return connection;
}
