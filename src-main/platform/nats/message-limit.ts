import type { NatsConnection } from '@nats-io/transport-node';
import type { Login } from '#broker/cluster/login/index.ts';
import { dial, type Server } from './dial.ts';
import type { Pace } from './pinned-connection.ts';

/** Practically every server accepts a message of this size, so Jetlab does not check max_payload again for it. */
const SMALL_BYTES = 64_000;
const KNOWN_MS = 3_000;
const askedAt = new WeakMap<NatsConnection, number>();

/**
 * Returns the max_payload of a connection's server, which includes headers; `null` if not connected. A server reports
 * the limit only when a connection opens, but the limit can change later. So for a large message, this function opens a
 * new connection, and updates the limit that the client library checks.
 *
 * @param options.bytes size of the message
 * @param options.changedAt when Jetlab last changed the limit, by `performance.now()`; `-Infinity` if it never did
 */
export async function messageLimit(
  connection: NatsConnection,
  options: { bytes: number; changedAt: number; servers: readonly Server[]; login: Login; pace: Pace },
): Promise<number | null> {
  const { info } = connection;
  if (!info) return null;
  const knownAt = askedAt.get(connection) ?? -Infinity;
  const isSmall = options.bytes <= Math.min(SMALL_BYTES, info.max_payload);
  const isRecent = performance.now() - knownAt < KNOWN_MS;
  if (knownAt < options.changedAt || !(isSmall || isRecent)) await refreshMessageLimit(connection, options);
  return info.max_payload;
}

/** Asks the server of a connection for its max_payload, and updates the limit that the client library checks. */
export async function refreshMessageLimit(
  connection: NatsConnection,
  options: { servers: readonly Server[]; login: Login; pace: Pace },
): Promise<void> {
  const { info } = connection;
  if (!info) return;
  const node = connection.getServer();
  const address =
    options.servers.flatMap((server) => server.address.split(',')).find((item) => item.endsWith(node)) ?? node;
  const fresh = await dial([{ node, address }], options.login, {
    name: 'jetlab-limit',
    ignoreClusterUpdates: true,
    resolve: false,
    reconnect: false,
    timeout: options.pace.dialMs,
  }).catch(() => null);
  if (fresh?.info) {
    info.max_payload = fresh.info.max_payload;
    askedAt.set(connection, performance.now());
  }
  void fresh?.close().catch(() => undefined);
}
