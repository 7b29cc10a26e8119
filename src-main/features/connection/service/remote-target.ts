import type { NatsConnection } from '@nats-io/transport-node';
import { Emitter } from '#basics/emitter.ts';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Connection, TargetState } from '#basics/nats/connection.ts';
import { waitUntil } from '#basics/node/wait/index.ts';
import { LAB_ACCOUNT } from '#broker/cluster/access/model/access.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { RemotePoller } from '#features/target/service/remote-poller.ts';
import type { Target, TargetStatus, TargetSession } from '#features/target/service/target.ts';
import { AccountSession } from '#platform/nats/account-session.ts';
import type { Change, Pace } from '#platform/nats/pinned-connection.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { examine } from './examine/examine.ts';

type RemoteState = Extract<TargetState, { kind: 'remote' }>;

/** The connect timeout, ping interval and reconnect delay for servers that are reached over a network. */
export const REMOTE_PACE: Pace = { dialMs: 5_000, pingMs: 20_000, redialMs: 2_000 };
/** How long a command waits for the first connection. */
const READY_MS = 12_000;

/** How long the connection stays open after its last window has closed. */
const UNHELD_MS = 30_000;

const EXPLAIN_EVERY_MS = 30_000;

/** How to reach the servers of a connection. */
export interface Access {
  addresses: readonly string[];
  login: Login;
}

/**
 * What a system account login reveals about remote servers: their names, and access to their monitoring data. Empty
 * before the first response.
 */
export interface Insight {
  readonly nodes: readonly NodeName[];
  monitorOf: TargetSession['monitorOf'];
}

/**
 * A target for remote servers, which are reached over one connection. The first window or command that needs the
 * connection opens it. Its state goes from `closed` through `connecting` to `open`, and switches between `open` and
 * `lost` until it is closed.
 */
export class RemoteTarget implements Target {
  readonly state: Cell<RemoteState>;
  readonly status: TargetStatus;
  readonly watch: RemotePoller;
  insight: Insight | null = null;
  readonly #readAccess: () => Promise<Access>;
  readonly #ends: (() => void | Promise<void>)[] = [];
  readonly #runListeners = new Emitter();
  #holders = 0;
  #closing: NodeJS.Timeout | undefined;
  #run: (TargetSession & { account: AccountSession }) | null = null;
  #opening: Promise<void> | null = null;
  #addresses: readonly string[] = [];
  #access: Access | null = null;
  #explainedAt = 0;
  #serverId: string | null = null;

  /**
   * @param readAccess called each time the connection is opened, because the files of a login can change
   * @param options.atOnce how many streams are queried for their consumers in parallel
   */
  constructor(connection: Connection, readAccess: () => Promise<Access>, options: { atOnce?: number } = {}) {
    this.#readAccess = readAccess;
    const first = { kind: 'remote', connection, at: 'connecting', since: Date.now() } as const;
    this.state = new Cell<RemoteState>({ ...first, problem: null, server: null });
    const groups = new Cell<RaftGroup[]>([]);
    this.watch = new RemotePoller({
      ...options,
      account: () => this.#run?.account ?? null,
      server: () => (this.state.value.at === 'open' ? (this.state.value.server?.name ?? null) : null),
      groups,
      onProblem: (problem) => {
        if (this.state.value.at === 'open') this.#notify({ problem });
      },
    });
    this.status = this.#makeStatus(groups);
  }

  get run(): TargetSession {
    this.requireRunning();
    return this.#run as TargetSession;
  }

  /** The id of the server that the connection is open to. */
  get serverId(): string | null {
    return this.state.value.at === 'open' ? this.#serverId : null;
  }

  get runOrNull(): TargetSession | null {
    return this.#run;
  }

  requireRunning(): void {
    if (this.#run === null) throw natsError('no-server', { request: this.state.value.connection.label });
  }

  onRun(notify: () => void): () => void {
    return this.#runListeners.on(notify);
  }

  beforeStop(end: () => void | Promise<void>): void {
    this.#ends.unshift(end);
  }

  /**
   * Publishes the connection's new settings in `state`, after the user has renamed it or allowed changes. Reconnects
   * if another program has given a context other addresses, so that a permission for these cannot reach the old ones.
   */
  async isNow(connection: Connection): Promise<void> {
    const hasMoved = connection.urls.join() !== this.state.value.connection.urls.join();
    this.#notify({ connection });
    if (hasMoved && connection.id.startsWith('context/')) await this.reconnect();
  }

  /**
   * Keeps the connection open until the returned function is called. Once no caller holds it open, it closes after
   * `UNHELD_MS`.
   */
  hold(): () => void {
    clearTimeout(this.#closing);
    this.#holders += 1;
    this.ready().catch(() => undefined);
    return () => {
      this.#holders -= 1;
      if (this.#holders === 0) this.#closing = setTimeout(() => void this.close(), UNHELD_MS).unref();
    };
  }

  /** Whether a caller of `hold`, such as an open window, keeps the connection open. */
  get isHeld(): boolean {
    return this.#holders > 0;
  }

  /**
   * Connects, and resolves when the servers respond.
   *
   * @throws JetlabError with the reason if they do not
   */
  async ready(): Promise<void> {
    this.#opening ??= this.#open();
    await this.#opening;
    await waitUntil(() => this.state.value.at !== 'connecting', { timeoutMs: READY_MS, everyMs: 10 });
    const { at, problem } = this.state.value;
    if (at !== 'open' && problem !== null) throw JetlabError.fromData(problem as ErrorData);
  }

  /** Closes the connection, and reopens it if it is held. Call it after the addresses or the login have changed. */
  async reconnect(): Promise<void> {
    await this.close();
    if (this.#holders > 0) await this.ready().catch(() => undefined);
  }

  async close(): Promise<void> {
    await this.#opening?.catch(() => undefined);
    this.#opening = null;
    const run = this.#run;
    if (run === null) return;
    for (const end of this.#ends) await end();
    this.#run = null;
    run.over.abort();
    await run.account.close();
    this.watch.forget();
    this.#notify({ at: 'connecting', problem: null });
  }

  async #open(): Promise<void> {
    this.#notify({ at: 'connecting', problem: null });
    try {
      this.#access = await this.#readAccess();
      this.#explainedAt = -EXPLAIN_EVERY_MS;
      const { addresses, login } = this.#access;
      const servers = [{ node: this.state.value.connection.label, address: addresses.join(',') }];
      const account = new AccountSession({
        servers,
        login,
        pace: REMOTE_PACE,
        isGuest: true,
        onChange: (change) => this.#changed(change),
      });
      account.onAdvisory((advisory) => this.watch.handleAdvisory(advisory));
      this.#run = {
        account,
        accountId: LAB_ACCOUNT,
        servers,
        pace: REMOTE_PACE,
        over: new AbortController(),
        logins: { account: login, system: null },
        pollNow: () => this.watch.pollNow(),
        monitorOf: (node) => this.insight?.monitorOf(node) ?? null,
        hearPublishes: null,
      };
      this.#runListeners.emit();
    } catch (error) {
      this.#opening = null;
      this.#notify({ at: 'lost', problem: toErrorData(error, this.state.value.connection.label) });
      throw error;
    }
  }

  #changed(change: Change): void {
    if (change.at === 'up') {
      this.#serverId = change.connection.info?.server_id ?? null;
      this.#addresses = change.connection.info?.connect_urls ?? [];
      this.#notify({ at: 'open', problem: null, server: serverOf(change.connection) });
      this.watch.pollNow();
    } else if (change.at === 'down') {
      this.#notify({ at: 'lost' });
    } else {
      void this.#explain(change.error);
    }
  }

  /**
   * Finds out why connecting failed, because the client library reports "timeout" for most causes. The diagnosis runs
   * at most once per `EXPLAIN_EVERY_MS`.
   */
  async #explain(error: unknown): Promise<void> {
    const access = this.#access;
    const isExplained = performance.now() - this.#explainedAt < EXPLAIN_EVERY_MS;
    if (access === null || isExplained) return;
    this.#explainedAt = performance.now();
    const { label } = this.state.value.connection;
    const { servers } = await examine(access.addresses, access.login, { withinMs: REMOTE_PACE.dialMs });
    if (this.state.value.at === 'open') return;
    const cause = servers.find(({ problem }) => problem !== null)?.problem;
    this.#notify({ at: 'lost', problem: cause ?? toErrorData(error, label) });
  }

  #notify(change: Partial<RemoteState>): void {
    const before = this.state.value;
    const since = change.at === undefined || change.at === before.at ? before.since : Date.now();
    this.state.set({ ...before, ...change, since });
  }

  #makeStatus(groups: Cell<RaftGroup[]>): TargetStatus {
    const server = () => this.state.value.server;
    const nodes = () => {
      const reported = this.insight?.nodes ?? [];
      if (reported.length > 0) return reported;
      const named = new Set([server()?.name ?? [], ...this.watch.nodes].flat());
      // If more addresses are known than server names, list the servers by address. Names are only known for servers
      // that hold a stream, while the cluster announces every server's address.
      return named.size < this.#addresses.length ? this.#addresses : [...named];
    };
    return {
      groups,
      meta: { leader: null },
      persistence: 'persistent',
      isStarting: false,
      get nodes() {
        return nodes();
      },
      get program() {
        return server();
      },
      group: (id) => groups.value.find((group) => group.id === id) ?? null,
      state: () => ({ at: 'ready', since: 0, pid: 0 }),
    };
  }
}

function serverOf({ info }: NatsConnection): RemoteState['server'] {
  if (info === undefined) return null;
  const { server_name: name, version, cluster } = info as typeof info & { cluster?: string };
  return { name, version, cluster: cluster ?? null };
}
