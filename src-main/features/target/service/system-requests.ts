import type { NatsConnection } from '@nats-io/transport-node';
import { z } from 'zod';
import { NodeMonitor, type MonitorSource } from '#broker/cluster/monitor/index.ts';
import { text, textOrNull } from '#broker/cluster/monitor/model/lenient.ts';

const Answer = z.object({ server: z.object({ id: text, name: text, ver: textOrNull, cluster: textOrNull }) });
type Answering = z.infer<typeof Answer>['server'];

/**
 * When no further response has arrived for this long, Jetlab assumes that all servers have responded. It allows for
 * servers of other clusters, which can be far away.
 */
const SILENCE_MS = 750;
const MAX_MS = 3_000;
const ANSWER_MS = 5_000;

/** Every server that answers the system account. Empty if the login is not in that account. */
export async function pingServers(connection: NatsConnection): Promise<Answering[]> {
  const found: Answering[] = [];
  try {
    const options = { strategy: 'stall', stall: SILENCE_MS, maxWait: MAX_MS } as const;
    for await (const message of await connection.requestMany('$SYS.REQ.SERVER.PING', '', options)) {
      const answer = Answer.safeParse(message.data.length === 0 ? null : message.json());
      if (answer.success) found.push(answer.data.server);
    }
  } catch {
    // Ignore the error. A login outside the system account gets no responders, or lacks the permission for the request.
  }
  return found.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
}

/** How to query one server; `account` limits the responses to the clients and streams of one account. */
interface MonitorAccess {
  connection: NatsConnection;
  id: string;
  account?: string | null | undefined;
}

/** A monitor that reads a server's monitoring endpoints through the system account. */
export function systemMonitor(connection: NatsConnection, { id, name }: Pick<Answering, 'id' | 'name'>): NodeMonitor {
  return monitorThrough(name, () => ({ connection, id }));
}

/** Like `systemMonitor`, but finds the connection and the server only when a request is made. */
export function monitorThrough(name: string, access: () => MonitorAccess | Promise<MonitorAccess>): NodeMonitor {
  const source: MonitorSource = {
    async get(path, timeoutMs) {
      const { connection, id, account } = await access();
      const [endpoint = '', query] = path.slice(1).split('?');
      const subject = `$SYS.REQ.SERVER.${id}.${endpoint.toUpperCase()}`;
      const body = { ...optionsIn(query), ...(account ? { account, acc: account } : {}) };
      const message = await connection.request(subject, JSON.stringify(body), { timeout: timeoutMs });
      const { data, error } = message.json<{ data?: unknown; error?: { code?: number; description?: string } }>();
      if (error) return { status: error.code ?? 500, body: error.description ?? '' };
      return { status: 200, body: JSON.stringify(data) };
    },
    close: () => undefined,
  };
  return new NodeMonitor({ node: name, source, timeoutMs: ANSWER_MS });
}

const STATES = ['open', 'closed', 'any'];

/** Converts the query parameters of a monitor port to the names and types of a system request. */
function optionsIn(query: string | undefined): object {
  const options: Record<string, unknown> = {};
  for (const [name, value] of new URLSearchParams(query)) {
    if (name === 'subs') {
      Object.assign(options, { subscriptions: value !== '0', subscriptions_detail: value === 'detail' });
    } else if (name === 'state') options[name] = STATES.indexOf(value);
    else if (name === 'limit' || name === 'cid') options[name] = Number(value);
    else options[name === 'consumers' ? 'consumer' : name] = value === '1' ? true : value;
  }
  return options;
}
