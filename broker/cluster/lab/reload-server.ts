import { translateClientError } from '#basics/errors/client-errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { onServer } from '../jetstream/ask-once.ts';
import type { Login } from '../login/index.ts';
import type { NodeName } from './model/node.ts';

const ANSWER_MS = 5_000;

/**
 * Makes a server reload its configuration, with a request of the system account. The request goes to the server's own
 * client port, because an edge has its own system account and any node can be cut off from the others.
 *
 * @throws JetlabError `server-refused` with the server's reason, `server-timeout`, …
 */
export async function reloadServer(node: NodeName, port: number, system: Login): Promise<void> {
  const request = `the reload of ${node}`;
  const answer = await onServer(port, system, (connection) =>
    connection.request(`$SYS.REQ.SERVER.${connection.info?.server_id}.RELOAD`, '{}', { timeout: ANSWER_MS }),
  ).catch((error: unknown) => {
    throw translateClientError(error, { request, timeoutMs: ANSWER_MS });
  });
  const { error } = answer.json<{ error?: { description?: string; code?: number } }>();
  if (error === undefined) return;
  const { description = 'no reason was given', code: httpCode = 500 } = error;
  throw natsError('server-refused', { request, description, serverCode: 0, httpCode });
}
