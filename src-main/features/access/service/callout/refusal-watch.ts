import type { NatsConnection } from '@nats-io/transport-node';
import { z } from 'zod';
import { compareVersions } from '#basics/nats/config-field.ts';
import { CALLOUT_ACCOUNT, CALLOUT_SUBJECT, SENTINEL_USER } from '#broker/cluster/access/model/callout.ts';
import { accountsOf } from '#broker/cluster/access/model/lab-access.ts';
import { accountId, calloutLogin, maskSecrets, userId } from '#broker/cluster/config/index.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { LabRun } from '#features/cluster/service/lab-run.ts';
import type { Server } from '#platform/nats/dial.ts';
import { LOCAL_PACE, PinnedConnection } from '#platform/nats/pinned-connection.ts';
import { parseJson } from '#platform/workspace/state-rows.ts';
import type { RefusedLogin } from '../../model/callout.ts';
import { reasonOfRefusal } from '../../model/refusal-reason.ts';
import { maskQuoted, readSecrets } from './login-secrets.ts';

/**
 * A refused login can cause two events, one in the system account and one in the service's account. This is how long to
 * wait for the second.
 */
const PAIR_MS = 400;
/** The first server version that hides tokens in its events. Older servers report a client's token as its user name. */
const HIDES_TOKENS_SINCE = '2.11.4';
const MAX_TEXT = 300;
/**
 * The subject on which Jetlab reads the servers' requests to the callout service. It has a wildcard, so that `isServed`
 * can tell Jetlab's own subscription from that of a callout service.
 */
const OWN_SUBJECT = '$SYS.*.USER.AUTH';
/** How long Jetlab remembers a login's secrets to mask them. Longer than a server waits for the callout service. */
const SECRETS_MS = 15_000;

const optionalText = z.string().optional();
const AuthError = z.object({
  server: z.object({ name: z.string(), id: z.string(), ver: z.string() }),
  client: z.object({ id: z.number(), acc: optionalText, user: optionalText, name: optionalText, jwt: optionalText }),
  reason: z.string().catch(''),
});
type AuthError = z.infer<typeof AuthError>;

export type Refusal = Omit<RefusedLogin, 'id' | 'count'>;

/**
 * Reports the logins that the servers refuse. For each refusal, the system account gets an event without the reason. If
 * the server asked the callout service, that service's account gets a second event with the reason.
 */
export class RefusalWatch {
  readonly #run: LabRun;
  readonly #onRefusal: (refusal: Refusal) => void;
  readonly #connections: PinnedConnection[];
  readonly #pending = new Map<string, { system?: AuthError; callout?: AuthError }>();
  readonly #secrets = new Map<string, string[]>();

  constructor(run: LabRun, servers: readonly Server[], onRefusal: (refusal: Refusal) => void) {
    this.#run = run;
    this.#onRefusal = onRefusal;
    const listen = (server: Server, login: Login, subject: string, side: 'system' | 'callout') =>
      new PinnedConnection({
        server,
        login,
        name: 'jetlab-logins',
        pace: LOCAL_PACE,
        onConnection: (connection) => {
          if (side === 'callout') this.#readRequests(connection);
          this.#subscribe(connection, subject, server.node, side);
        },
      });
    this.#connections = servers.flatMap((server) => [
      listen(server, run.logins.system, '$SYS.SERVER.*.CLIENT.AUTH.ERR', 'system'),
      listen(server, calloutLogin(run.cluster.access), '$SYS.ACCOUNT.CLIENT.AUTH.ERR', 'callout'),
    ]);
  }

  /** Whether Jetlab listens on every node. */
  get isListening(): boolean {
    return this.#connections.every(({ live }) => live !== null);
  }

  async close(): Promise<void> {
    await Promise.all(this.#connections.map((connection) => connection.close()));
  }

  /** Remembers the secrets of each login, because the service can quote them in its error text. */
  #readRequests(connection: NatsConnection): void {
    connection.subscribe(OWN_SUBJECT, {
      callback: (error, message) => {
        const login = error ? null : readSecrets(message.string());
        if (login === null) return;
        const key = `${login.serverId} ${login.clientId}`;
        this.#secrets.set(key, login.secrets);
        setTimeout(() => this.#secrets.delete(key), SECRETS_MS).unref();
      },
    });
  }

  #subscribe(connection: NatsConnection, subject: string, node: string, side: 'system' | 'callout'): void {
    connection.subscribe(subject, {
      callback: (error, message) => {
        const event = error ? null : parseJson(AuthError, message.string());
        // Each connection gets the events of all nodes. Keep only the events of the node that it is connected to.
        if (event?.server.name !== node) return;
        const key = `${event.server.id} ${event.client.id}`;
        const earlier = this.#pending.get(key);
        this.#pending.set(key, { ...earlier, [side]: event });
        if (earlier === undefined) setTimeout(() => void this.#report(key, Date.now() - PAIR_MS), PAIR_MS).unref();
      },
    });
  }

  async #report(key: string, at: number): Promise<void> {
    const { system, callout } = this.#pending.get(key) ?? {};
    this.#pending.delete(key);
    const event = callout ?? system;
    if (event === undefined) return;
    const { access, account } = this.#run.cluster;
    const isOperator = access.mode === 'operator';
    const edge = this.#run.servers.some(({ node }) => node === event.server.name) ? null : event.server.name;
    const secrets = this.#secrets.get(key);
    const { cause, reason } = reasonOfRefusal({
      calloutReason: callout?.reason ?? null,
      isServed: callout?.reason === '' ? await isServed(this.#run, edge) : null,
      wasLoggedIn: !isOperator && accountsOf(account, access).some(({ name }) => name === system?.client.acc),
      isOperator,
      isEdge: edge !== null,
      mask: (text) => maskQuoted(text, secrets ?? []),
    });
    if (this.#run.over.signal.aborted) return;
    const { server, client } = event;
    const mayBeToken = !client.jwt && compareVersions(server.ver, HIDES_TOKENS_SINCE) < 0;
    // In operator mode, all clients that log in through the callout service share one credentials file. The servers
    // report that file's key as the user. The key identifies nobody, so leave it out.
    const isShared = isOperator && client.user === userId(access, SENTINEL_USER);
    const user = mayBeToken || isShared || client.user === '[REDACTED]' ? null : safeText(client.user);
    this.#onRefusal({
      at,
      node: server.name,
      user,
      client: safeText(client.name),
      cause,
      reason: safeText(reason) ?? '',
      mayHaveSecret: secrets === undefined && (cause === 'denied' || cause === 'bad-answer'),
    });
  }
}

/**
 * Whether a callout service is subscribed to the servers' auth requests; `null` if no server answers.
 *
 * @param edge the edge's node to check, or `null` to check the regions. An edge can reach only a service that is
 * connected to that edge
 */
export async function isServed(run: LabRun, edge: string | null): Promise<boolean | null> {
  const account = accountId(run.cluster.access, CALLOUT_ACCOUNT);
  const answers = await Promise.all(
    (edge === null ? run.servers.map(({ node }) => node) : [edge]).map(async (node) =>
      run
        .monitorOf(node)
        ?.receiversOf(CALLOUT_SUBJECT, account)
        .catch(() => undefined),
    ),
  );
  const known = answers.filter((answer) => answer !== undefined);
  return known.length === 0 ? null : known.flat().some(({ subject }) => subject !== OWN_SUBJECT);
}

/** Prepares a text from a client or a service for the timeline: one short line, with keys and passwords masked. */
function safeText(text: string | undefined): string | null {
  return text
    ? maskSecrets(text)
        .replaceAll(/\p{Cc}+/gu, ' ')
        .slice(0, MAX_TEXT)
    : null;
}
