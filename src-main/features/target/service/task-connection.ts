import type { NatsConnection } from '@nats-io/transport-node';
import { translateClientError } from '#basics/errors/client-errors.ts';
import { waitUntil } from '#basics/node/wait/index.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { dial, type Server } from '#platform/nats/dial.ts';
import { targetError } from '../model/errors.ts';
import type { Target } from './target.ts';

/** How long a connection may take to move to another node. The client waits up to 250 ms between two attempts. */
const RECONNECT = { timeoutMs: 2_000, everyMs: 10 };

interface TaskOptions {
  name: string;
  account?: 'lab' | 'system';
  first?: NodeName | undefined;
  /** The lab's client links. Through them the connection meets their faults, and has the pings of an application. */
  links?: readonly Server[];
}

/**
 * Opens a separate connection for one task to any server that answers, so that high traffic does not delay
 * other work. The caller must close it. It also closes when the lab stops or the target disconnects.
 *
 * @throws JetlabError `lab-not-running`, `server-disconnected`, `server-timeout`, `lab-only` without a system account
 */
export async function openTaskConnection(target: Target, options: TaskOptions): Promise<NatsConnection> {
  const { run } = target;
  const login = options.account === 'system' ? run.logins.system : run.logins.account;
  if (login === null) throw targetError('lab-only', { what: 'the traffic of the system account' });
  const servers = (options.links ?? run.servers).toSorted(
    (a, b) => Number(b.node === options.first) - Number(a.node === options.first),
  );
  const opened = await dial(servers, login, {
    ...(options.first === undefined ? {} : { noRandomize: true }),
    name: `jetlab-${options.name}`,
    ignoreClusterUpdates: true,
    resolve: false,
    ...(options.links === undefined && { timeout: run.pace.dialMs * 2, pingInterval: run.pace.pingMs, maxPingOut: 2 }),
    maxReconnectAttempts: -1,
    reconnectTimeWait: run.pace.redialMs,
    reconnectJitter: 50,
  }).catch((error: unknown) => {
    throw translateClientError(error, {
      request: `the connection for ${options.name}`,
      timeoutMs: run.pace.dialMs * 2,
    });
  });
  const close = (): void => void opened.close().catch(() => undefined);
  if (run.over.signal.aborted) close();
  run.over.signal.addEventListener('abort', close, { once: true });
  void opened.closed().then(() => run.over.signal.removeEventListener('abort', close));
  return opened;
}

/**
 * If the node of a task's connection has just stopped or crashed, waits until the client has reconnected to another
 * node. The client drops messages that are published before then.
 */
export async function untilReconnected(connection: NatsConnection, { status }: Target): Promise<void> {
  const runs = (node: NodeName): boolean => !['stopped', 'crashed'].includes(status.state(node).at);
  const isConnected = (): boolean => {
    // `node` is `null` while the client is reconnecting.
    const node = nodeOfConnection(connection);
    return node !== null && runs(node);
  };
  await waitUntil(() => isConnected() || !status.nodes.some(runs), RECONNECT);
}

/** Returns the name of the server that a connection is connected to. */
export function nodeOfConnection(connection: NatsConnection): NodeName | null {
  return connection.info?.server_name ?? null;
}
