import type { NatsConnection } from '@nats-io/transport-node';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { NodeMonitor } from '#broker/cluster/monitor/index.ts';
import type { AccountFacts } from '#features/target/model/account.ts';
import type { RemoteServer, TargetServers } from '#features/target/model/servers.ts';
import { accountFacts } from '#features/target/service/account-facts.ts';
import { untoldGroups } from '#features/target/service/group-of.ts';
import { monitorThrough, pingServers } from '#features/target/service/system-requests.ts';
import { askServers } from '#features/target/service/system-servers.ts';
import type { TargetSession } from '#features/target/service/target.ts';
import { SystemSession } from '#platform/nats/system-session.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { connectionError } from '../model/errors.ts';
import { examine } from './examine/examine.ts';
import { REMOTE_PACE, type Access, type Insight, type RemoteTarget } from './remote-target.ts';

const POLL_MS = 5_000;
/**
 * The poll interval is at least this many milliseconds times the number of Raft groups. Large clusters are polled less
 * often, because a server's report grows by about 2 kB for each stream.
 */
const PER_GROUP_MS = 30;
/** The minimum time between two polls, because the events that trigger them arrive in bursts. */
const SOONEST_MS = 250;

interface SecondLogin {
  id: ConnectionId;
  access(): Promise<Access>;
}

type Found = [Awaited<ReturnType<typeof pingServers>>, AccountFacts];

interface SystemViewOptions {
  target: RemoteTarget;
  /** The connection with the system account login; `null` to use the target's own login. */
  system(): SecondLogin | null;
}

/**
 * Polls every server, route, gateway and leaf connection, and the Raft groups of all accounts, while a window
 * subscribes. Only the system account may request this data. Without a system account login, the view is derived from
 * the streams that the ordinary login can list.
 */
export class SystemView implements Insight {
  readonly servers: Cell<TargetServers | null>;
  readonly #options: SystemViewOptions;
  #second: { id: ConnectionId; session: Promise<SystemSession> } | null = null;
  /**
   * The session whose login was found to have no access to the system account. Jetlab sends no further system requests
   * on this session.
   */
  #refused: TargetSession | null = null;
  /** Caches the server ids and the target's account between requests. */
  #found: Promise<Found> | null = null;
  #isLooking = false;
  /** Whether `servers` still holds data from before the system account login changed. */
  #isOld = false;
  #wake: () => void = () => undefined;

  constructor(options: SystemViewOptions) {
    this.#options = options;
    this.servers = new Cell<TargetServers | null>(null, { onWatched: (isWatched) => isWatched && void this.#loop() });
    options.target.state.subscribe(() => this.#wake());
    options.target.beforeStop(() => this.reset());
    // Poll once each time the connection opens, so that services know which servers they can query even before a window
    // subscribes.
    options.target.onRun(() => options.system() !== null && void this.#poll());
    // Keep the streams polled while the server list has subscribers: without the system account, that list is derived
    // from the streams.
    options.target.watch.alsoWatchedBy(() => this.servers.isWatched);
  }

  /** Call it when the system account login has changed. Subscribers get the new data at once. */
  async changed(): Promise<void> {
    this.#isOld = true;
    await this.reset();
    this.#wake();
    const { target, system } = this.#options;
    if (!this.servers.isWatched && target.runOrNull !== null && system() !== null) await this.#poll();
  }

  /** Closes the system account connection. The next poll opens it again if needed. */
  async reset(): Promise<void> {
    const second = this.#second;
    this.#second = null;
    this.#found = null;
    const session = await second?.session.catch(() => null);
    await session?.close();
  }

  /**
   * The names of the servers in the cluster that Jetlab is connected to, if the system account reports them. Other
   * clusters are left out, because a stream never spans clusters.
   */
  get nodes(): NodeName[] {
    const reported = this.servers.value;
    const own = this.#options.target.state.value.server;
    if (reported?.problem !== null || own === null) return [];
    const isNear = ({ name, cluster }: RemoteServer) =>
      own.cluster === null ? name === own.name : cluster === own.cluster;
    return reported.servers.filter(isNear).map(({ name }) => name);
  }

  /**
   * Returns a `NodeMonitor` that fetches a server's reports through the system account instead of a monitor port. The
   * reports are about the target's account.
   *
   * Returns `null` unless the target has a separate system account login. The target's own login is of no use here:
   * either it is not permitted to request the reports, or its account is the system account, which has no streams.
   */
  monitorOf(node: NodeName): NodeMonitor | null {
    const system = this.#options.system();
    if (system === null || !this.nodes.includes(node)) return null;
    return monitorThrough(node, async () => {
      const connection = await this.#connection(system);
      const ask = () => Promise.all([pingServers(connection), accountFacts(this.#options.target.run.account)]);
      const serverIn = (reported: Found | null) => reported?.[0].find(({ name }) => name === node);
      const first = (this.#found ??= ask());
      let reported = await first.catch(() => null);
      if (serverIn(reported) === undefined) {
        // Retry once, because a busy server can miss the first request.
        if (this.#found === first) this.#found = ask();
        reported = await this.#found;
      }
      const server = serverIn(reported);
      if (server === undefined) throw natsError('no-server', { request: node });
      return { connection, id: server.id, account: reported?.[1].account };
    });
  }

  async #loop(): Promise<void> {
    if (this.#isLooking) return;
    this.#isLooking = true;
    const { target } = this.#options;
    target.watch.watchersChanged();
    while (this.servers.isWatched) {
      const stop = target.watch.onAssets(() => (this.#isPartial || this.#lacksGroups) && this.#wake());
      const { groups } = target.runOrNull === null ? { groups: [] } : await this.#poll();
      await this.#pause(Math.max(POLL_MS, groups.length * PER_GROUP_MS));
      stop();
    }
    this.#isLooking = false;
  }

  get #isPartial(): boolean {
    return this.servers.value?.problem !== null;
  }

  /** Whether a stream of the account has lost its quorum and is missing from all servers' reports. */
  get #lacksGroups(): boolean {
    return this.#untold(this.servers.value?.groups ?? []).length > 0;
  }

  /**
   * Returns the groups that are in the account's stream list, but in no server's report. This happens when the only
   * server that holds a stream is down.
   */
  #untold(reported: TargetServers['groups']): TargetServers['groups'] {
    const lost = untoldGroups(this.#options.target.status.groups.value, reported);
    return lost.map((group) => ({ ...group, account: null }));
  }

  async #poll(): Promise<TargetServers> {
    this.#isOld = false;
    const { target } = this.#options;
    const system = this.#options.system();
    const id = system?.id ?? null;
    const { label } = target.state.value.connection;
    let problem: ErrorData = connectionError('system-account-needed', { connection: label }).toData();
    let reported: Awaited<ReturnType<typeof askServers>> = null;
    try {
      const before = this.#isPartial ? [] : (this.servers.value?.servers ?? []);
      if (system !== null) reported = await askServers(await this.#connection(system), before);
      else if (this.#refused !== target.runOrNull)
        reported = await askServers(target.run.account.pick('the servers'), before);
      // Remember that the target's own login got no answer, and do not try it again until the connection is reopened: a
      // server may log each refused request.
      if (system === null && reported === null) this.#refused = target.runOrNull;
    } catch (error) {
      problem = toErrorData(error, 'site.servers');
    }
    // Without a report from the system account, the server list is derived from the streams, so wait for the first
    // stream list.
    if (reported === null && target.runOrNull !== null && this.servers.isWatched) await target.watch.firstPoll();
    const value =
      reported === null
        ? { ...this.#partly(), problem, system: id }
        : {
            servers: reported.servers,
            groups: [...reported.groups, ...this.#untold(reported.groups)],
            at: Date.now(),
            problem: null,
            system: id,
          };
    this.servers.set(value);
    return value;
  }

  /**
   * Connects with the separate system account login.
   *
   * @throws JetlabError with the reason if that fails
   */
  async #connection(system: SecondLogin): Promise<NatsConnection> {
    if (this.#second?.id !== system.id) {
      await this.reset();
      const session = this.#open(system);
      this.#second = { id: system.id, session };
      session.catch(() => this.#second?.session === session && (this.#second = null));
    }
    return (await this.#second.session).pick(system.id);
  }

  async #open({ id, access }: SecondLogin): Promise<SystemSession> {
    const { addresses, login } = await access();
    const opened = Promise.withResolvers<boolean>();
    const session = new SystemSession({
      servers: [{ node: id, address: addresses.join(',') }],
      login,
      pace: REMOTE_PACE,
      onChange: ({ at }) => opened.resolve(at === 'up'),
    });
    // An advisory means an election or a lost server, so clear the cached server ids and poll again.
    session.onAdvisory(() => {
      this.#found = null;
      this.#wake();
    });
    if (await opened.promise) return session;
    await session.close();
    const { servers } = await examine(addresses, login, { withinMs: REMOTE_PACE.dialMs });
    const cause = servers.find(({ problem }) => problem !== null)?.problem;
    throw cause ? JetlabError.fromData(cause as ErrorData) : natsError('no-server', { request: id });
  }

  /** Derives the servers and groups from the login's own streams, for use without the system account. */
  #partly(): Pick<TargetServers, 'at' | 'servers' | 'groups'> {
    const { status, state } = this.#options.target;
    const { server } = state.value;
    return {
      at: Date.now(),
      servers: status.nodes.map((name) => ({
        name,
        cluster: server?.cluster ?? null,
        facts: null,
        version: server?.name === name ? server.version : null,
      })),
      groups: status.groups.value.map((group) => ({ ...group, account: null })),
    };
  }

  async #pause(ms: number): Promise<void> {
    await new Promise((resolve) => setTimeout(resolve, SOONEST_MS));
    if (this.#isOld) return;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}
