import { NoRespondersError, PermissionViolationError, type NatsConnection } from '@nats-io/transport-node';
import { natsError } from '#basics/errors/nats-errors.ts';
import { API_PREFIX, apiSubjects, withPrefix } from '#basics/nats/api-subjects.ts';
import { mayPublish } from '#basics/subject/permission.ts';
import { targetError } from '#features/target/model/errors.ts';
import { dial } from '#platform/nats/dial.ts';
import { userInfo, type UserInfo } from '#platform/nats/user-info.ts';
import { connectionError } from '../../model/errors.ts';
import type { Probe } from './probe.ts';

/** The server's error codes: JetStream is not enabled for the account, or not enabled at all. */
const NOT_FOR_ACCOUNT = 10_039;
const SWITCHED_OFF = 10_076;
const ANSWER_MS = 2_000;

interface Answer {
  error?: { err_code?: number; description?: string };
  streams?: number;
  consumers?: number;
}

type Asked = { answer: Answer } | { denied: PermissionViolationError } | { silent: unknown };

/** The server's responses to the first requests that Jetlab sends on a connection. */
export interface JetStreamAnswers {
  info: Asked;
  names: Asked;
  user: UserInfo | null;
}

/**
 * Connects with the NATS client library, and requests the JetStream account info, the stream names and the user info.
 *
 * @throws JetlabError `connection-refused`
 */
export async function askJetStream(probe: Probe): Promise<JetStreamAnswers> {
  const { host, address } = probe.address;
  const options = { timeout: probe.left(), reconnect: false, ignoreClusterUpdates: true, name: 'Jetlab test' };
  const connection = await dial([{ node: host, address }], probe.login, options).catch((cause: unknown) => {
    const causeText = cause instanceof Error ? cause.message : String(cause);
    throw connectionError('connection-refused', { host, said: causeText }, { cause });
  });
  const withinMs = probe.left(ANSWER_MS);
  try {
    const [info, names, user] = await Promise.all([
      ask(connection, apiSubjects.accountInfo, withinMs),
      ask(connection, apiSubjects.streamNames, withinMs),
      userInfo(connection, withinMs),
    ]);
    return { info, names, user };
  } finally {
    await connection.close();
  }
}

/**
 * Checks from the server's responses that JetStream is available to the login.
 *
 * @returns the result, in one sentence
 */
export function checkJetStream({ info }: JetStreamAnswers, { address: { host }, login }: Probe): string {
  const missing = { host, apiPrefix: login.apiPrefix ?? null };
  if ('silent' in info && isNoResponders(info.silent)) throw targetError('jetstream-missing', missing);
  if (!('answer' in info)) {
    throw natsError('server-timeout', { request: 'the state of JetStream', ms: ANSWER_MS, isRead: true });
  }
  const { error, streams = 0, consumers = 0 } = info.answer;
  if (error?.err_code === NOT_FOR_ACCOUNT) throw targetError('jetstream-not-for-account', {});
  if (error?.err_code === SWITCHED_OFF) throw targetError('jetstream-missing', missing);
  if (error) {
    const { err_code: serverCode = 0, description = '' } = error;
    throw natsError('jetstream-unavailable', { request: 'the state of JetStream', serverCode, description });
  }
  return `JetStream has ${streams} ${streams === 1 ? 'stream' : 'streams'} and ${consumers} ${consumers === 1 ? 'consumer' : 'consumers'}.`;
}

/**
 * Returns the permission violation if the login is not permitted to request the account info or the stream names, and
 * otherwise `null`. Jetlab needs both requests to show anything.
 */
export function deniedIn({ info, names }: JetStreamAnswers): PermissionViolationError | null {
  return [info, names].flatMap((asked) => ('denied' in asked ? [asked.denied] : []))[0] ?? null;
}

/**
 * Checks that the login has the permissions that Jetlab needs.
 *
 * @returns what the login may do, in one sentence
 */
export function checkPermissions(answers: JetStreamAnswers, { login }: Probe): string {
  const denied = deniedIn(answers);
  if (denied) {
    const { operation, subject } = denied;
    if (operation === 'publish') throw natsError('not-permitted', { operation, subject });
    throw connectionError('inbox-denied', { subject });
  }
  const permissions = answers.user?.permissions;
  const create = withPrefix(apiSubjects.createStream('x'), login.apiPrefix ?? API_PREFIX);
  return permissions === undefined || mayPublish(permissions, create).allowed
    ? 'The login may list streams.'
    : 'The login may list streams, but not create them.';
}

async function ask(connection: NatsConnection, subject: string, timeout: number): Promise<Asked> {
  try {
    return { answer: (await connection.request(subject, '', { timeout })).json<Answer>() };
  } catch (error) {
    for (let at = error; at instanceof Error; at = at.cause) {
      if (at instanceof PermissionViolationError) return { denied: at };
    }
    return { silent: error };
  }
}

function isNoResponders(error: unknown): boolean {
  return error instanceof Error && (error instanceof NoRespondersError || isNoResponders(error.cause));
}
