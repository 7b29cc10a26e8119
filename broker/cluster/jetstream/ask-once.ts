import { connect, type NatsConnection } from '@nats-io/transport-node';
import { isServerError, translateClientError } from '#basics/errors/client-errors.ts';
import { translateServerError, type RequestContext } from '#basics/errors/server-errors.ts';
import { clientOptions, NO_LOGIN, withSafeClose, type Login } from '../login/index.ts';
import { JetStreamApi } from './api.ts';

const ANSWER_MS = 5_000;

/**
 * Connects directly to a server's port, runs `work`, and closes the connection, because an open one would keep a test
 * process from exiting.
 */
export async function onServer<T>(
  port: number,
  login: Login,
  work: (connection: NatsConnection) => Promise<T>,
): Promise<T> {
  const address = `127.0.0.1:${port}`;
  const options = { servers: address, name: 'jetlab-request', reconnect: false, timeout: ANSWER_MS };
  const connection = withSafeClose(await connect({ ...clientOptions(login, [address]), ...options }));
  try {
    return await work(connection);
  } finally {
    await connection.close();
  }
}

/** Sends one JetStream request to a server's own port, on a connection of its own. @throws JetlabError */
export async function askJetStream(
  port: number,
  subject: string,
  body: object,
  context: RequestContext,
  login: Login = NO_LOGIN,
): Promise<Record<string, unknown>> {
  const { timeoutMs: timeout = ANSWER_MS } = context;
  try {
    const answer = await onServer(port, login, (line) => line.request(subject, JSON.stringify(body), { timeout }));
    const fields = answer.json<Record<string, unknown>>();
    if (isServerError(fields['error'])) throw translateServerError(fields['error'], context);
    return fields;
  } catch (error) {
    throw translateClientError(error, { ...context, timeoutMs: timeout });
  }
}

/** Returns a JetStream API client that sends each request to this port with `askJetStream`. */
export function jetStreamOn(port: number, login?: Login): JetStreamApi<RequestContext> {
  return new JetStreamApi((subject, body, context) => askJetStream(port, subject, body, context, login));
}
