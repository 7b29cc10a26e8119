import type { NatsConnection } from '@nats-io/transport-node';
import { Emitter } from '#basics/emitter.ts';
import { isServerError, translateClientError } from '#basics/errors/client-errors.ts';
import type { JetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { translateServerError, type RequestContext } from '#basics/errors/server-errors.ts';
import { isForMetaLeader } from '#basics/nats/api-subjects.ts';
import { waitUntil } from '#basics/node/wait/index.ts';
import { JetStreamApi } from '#broker/cluster/jetstream/api.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { Advisory } from '#broker/cluster/raft/model/advisory.ts';
import { parseAdvisory } from './advisory.ts';
import type { Server } from './dial.ts';
import { isOfOtherDomain } from './jetstream-domain.ts';
import { messageLimit, refreshMessageLimit } from './message-limit.ts';
import { LOCAL_PACE, PinnedConnection, type Change, type Pace } from './pinned-connection.ts';
import { placed } from './placed.ts';
import { RecentIds } from './recent-ids.ts';

export interface SessionOptions {
  servers: readonly Server[];
  login: Login;
  pace?: Pace;
  onChange?: (change: Change) => void;
  /** Whether the servers are outside the lab, so that Jetlab's user may lack the permission for any request. */
  isGuest?: boolean;
  /**
   * The id of the only account whose events are reported. The system account receives events about the streams of all
   * accounts.
   */
  about?: string;
  /** Adds details that only the session's creator knows, such as where a limit was set, to an error from the server. */
  explain?: (refusal: JetlabError) => JetlabError;
}

const REQUEST_TIMEOUT_MS = 3_000;

const READS = /\.(INFO|LIST|NAMES|GET)(\.|$)/;
/** How long a request waits for a meta leader. An election takes 4 to 9 s, and a split vote adds another 4 to 9 s. */
const ELECTION_MS = 20_000;
const POLL_MS = 25;

/**
 * Keeps one connection to each node, all with the same account, so that requests and events still work if a node is cut
 * off. Every connection receives the same events; this class reports each once. Requests go to the meta leader's node
 * if possible, else to any connected one.
 */
export class NodeConnections {
  /**
   * The JetStream API. Its calls go through `request`, which turns failures into JetlabErrors and waits for elections.
   */
  readonly api = new JetStreamApi<RequestContext>((subject, body, context) => this.request(subject, body, context));
  #connections: readonly PinnedConnection[] = [];
  readonly #seen = new RecentIds();
  readonly #listeners = new Emitter<[advisory: Advisory]>();
  readonly #about: string | null;
  #options: SessionOptions & { name: string; subjects: readonly string[] };
  #preferred: readonly NodeName[] = [];
  #isElecting = false;
  #limitChangedAt = -Infinity;

  constructor(options: SessionOptions & { name: string; subjects: readonly string[] }) {
    this.#about = options.about ?? null;
    this.#options = options;
    this.#connections = options.servers.map((server) => this.#connect(server));
  }

  /**
   * Replaces the list of servers. Connects to the new ones, and closes the connections to those that are no longer
   * listed.
   */
  useServers(servers: readonly Server[]): void {
    const before = this.#connections;
    this.#options = { ...this.#options, servers };
    this.#connections = servers.map(
      (server) => before.find(({ node }) => node === server.node) ?? this.#connect(server),
    );
    for (const connection of before) if (!this.#connections.includes(connection)) void connection.close();
  }

  connected(): NodeName[] {
    return this.#connections.filter((connection) => connection.live !== null).map((connection) => connection.node);
  }

  /** Whether every node is connected. */
  get isWhole(): boolean {
    return this.#connections.every((connection) => connection.live !== null);
  }

  /**
   * Sets the nodes to try first, in order. `isElecting` means that the meta group has no leader now, but enough nodes
   * to elect one.
   */
  prefer(nodes: readonly NodeName[], isElecting = false): void {
    this.#preferred = nodes;
    this.#isElecting = isElecting;
  }

  /** The connection to one node; `null` while it is not connected. */
  liveOn(node: NodeName): NatsConnection | null {
    return this.#connections.find((connection) => connection.node === node)?.live ?? null;
  }

  /** Whether the server of the connection still answers. */
  isLive(connection: NatsConnection): boolean {
    return this.#connections.some((pinnedConnection) => pinnedConnection.live === connection);
  }

  /**
   * Returns the best connection: the first of `all`.
   *
   * @throws JetlabError `no-server` if no node is connected
   */
  pick(request: string, first: readonly (NodeName | null)[] = []): NatsConnection {
    return this.all(request, first)[0];
  }

  /**
   * Returns every open connection, best first: connections to the nodes in `first`, then to the preferred nodes, then
   * to all other nodes.
   *
   * @throws JetlabError `no-server` if no node is connected
   */
  all(request: string, first: readonly (NodeName | null)[] = []): [NatsConnection, ...NatsConnection[]] {
    const order = [...first, ...this.#preferred];
    const wish = (node: NodeName) => (order.includes(node) ? order.indexOf(node) : order.length);
    const [best, ...others] = this.#connections
      .toSorted((a, b) => wish(a.node) - wish(b.node))
      .flatMap(({ live }) => live ?? []);
    if (best === undefined) throw natsError('no-server', { request });
    return [best, ...others];
  }

  /** The largest message that the server of a connection accepts now. @param bytes size of the message to send */
  messageLimit(connection: NatsConnection, bytes: number): Promise<number | null> {
    const { servers, login, pace = LOCAL_PACE } = this.#options;
    return messageLimit(connection, { bytes, changedAt: this.#limitChangedAt, servers, login, pace });
  }

  /**
   * Reads max_payload again on every connection of this session. Call it after that limit has changed. A separate
   * connection, such as the one for publishing, reads the limit at its next call of `messageLimit`.
   */
  async refreshMessageLimits(): Promise<void> {
    this.#limitChangedAt = performance.now();
    const { servers, login, pace = LOCAL_PACE } = this.#options;
    const live = this.#connections.flatMap((connection) => connection.live ?? []);
    await Promise.all(live.map((connection) => refreshMessageLimit(connection, { servers, login, pace })));
  }

  /**
   * Sends a JetStream API request and returns the JSON answer. Rejects with a JetlabError after a refusal, a timeout or
   * a lost connection. Requests for the meta leader wait until an election has ended.
   */
  async request(subject: string, body: object, context: RequestContext): Promise<Record<string, unknown>> {
    if (isForMetaLeader(subject)) await this.#elected();
    return placed(
      () => this.#ask(subject, body, context),
      () => this.isWhole,
    );
  }

  async #elected(): Promise<void> {
    await waitUntil(() => !this.#isElecting, { timeoutMs: ELECTION_MS, everyMs: POLL_MS });
  }

  async #ask(subject: string, body: object, context: RequestContext): Promise<Record<string, unknown>> {
    const timeoutMs = Math.round(context.timeoutMs ?? REQUEST_TIMEOUT_MS);
    // The caller's deadline has passed. The request is not sent, so it has no effect.
    if (timeoutMs < 1) throw natsError('server-timeout', { request: context.request, ms: 0, isRead: true });
    const connection = this.pick(context.request);
    const answer = await connection
      .request(subject, JSON.stringify(body), { timeout: timeoutMs })
      .then((message) => message.json<unknown>())
      .catch((error: unknown) => {
        throw translateClientError(error, { ...context, timeoutMs, isRead: READS.test(subject) });
      });
    const fields = typeof answer === 'object' && answer !== null ? (answer as Record<string, unknown>) : {};
    if (isServerError(fields['error'])) throw this.explain(translateServerError(fields['error'], context));
    return fields;
  }

  /**
   * Passes an error from the server through the `explain` option, which adds details about its cause. `request` already
   * does this for the errors that it throws.
   */
  explain(refusal: JetlabError): JetlabError {
    return this.#options.explain?.(refusal) ?? refusal;
  }

  /** Adds a listener that is called once for each advisory, in the order of arrival. */
  onAdvisory(listener: (advisory: Advisory) => void): () => void {
    return this.#listeners.on(listener);
  }

  /** Closes all connections. Takes at most half a second, whatever state the servers are in. */
  async close(): Promise<void> {
    this.#isElecting = false;
    this.#listeners.clear();
    await Promise.all(this.#connections.map((connection) => connection.close()));
  }

  #connect(server: Server): PinnedConnection {
    const { login, name, pace = LOCAL_PACE, onChange, subjects } = this.#options;
    const onConnection = (connection: NatsConnection): void => this.#subscribe(connection, subjects);
    return new PinnedConnection({ server, login, name, pace, onChange, onConnection });
  }

  #subscribe(connection: NatsConnection, subjects: readonly string[]): void {
    let isDenied = false;
    const listen = (subject: string): void => {
      connection.subscribe(subject, {
        callback: (error, message) => {
          if (error) {
            isDenied = true;
            return;
          }
          const advisory = parseAdvisory(message.subject, message.string(), Date.now());
          if (advisory === null || !this.#seen.isNew(advisory.id)) return;
          const { isGuest, login } = this.#options;
          if (
            isGuest &&
            advisory.stream !== null &&
            isOfOtherDomain(advisory.facts, connection, login.apiPrefix ?? null)
          )
            return;
          const { account } = advisory.facts;
          if (this.#about !== null && advisory.stream !== null && (account ?? this.#about) !== this.#about) return;
          this.#listeners.emit(advisory);
        },
      });
    };
    if (this.#options.isGuest !== true) {
      subjects.forEach(listen);
      return;
    }
    // Subscribes to the first subject alone, and to the others only if that was allowed, because a server logs an error
    // for each denied subscription.
    const [first, ...others] = subjects;
    if (first !== undefined) listen(first);
    connection.flush().then(
      () => !isDenied && others.forEach(listen),
      // A failed flush is ignored: it means that the connection was closed at once.
      () => undefined,
    );
  }
}
