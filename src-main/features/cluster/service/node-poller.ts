import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import {
  goDurationMs,
  MonitorHttp,
  NodeMonitor,
  pollAfterMs,
  type Jsz,
  type Raftz,
  type Routez,
  type Varz,
} from '#broker/cluster/monitor/index.ts';
import { answersInTurns } from './answers-in-turns.ts';
import type { SiteConnectionReport } from './link-snapshots.ts';

/**
 * The responses of one node's monitor port about its routes, its assets (streams and consumers) and its Raft groups,
 * all from about the same time.
 */
export interface NodeAssets {
  routez: Routez;
  jsz: Jsz;
  /** Raft groups of the system account and the lab's account, in one object. */
  raftz: Raftz;
  /** The node's connections to other sites, by the name of the site or server; empty in a lab of one cluster. */
  neighbours: NonNullable<SiteConnectionReport>;
  /** Time of the request, in milliseconds since the epoch. The answer does not include later events. */
  askedAt: number;
}

export interface NodePollerOptions {
  node: NodeName;
  monitorPort: number;
  /** The id of the account for applications. */
  account: string;
  /** Whether to poll the node's gateways or its leaf connections. */
  neighbours: 'gateways' | 'leafs' | null;
  /** Whether the node has a process that can respond. A paused process cannot. */
  isAnswering(): boolean;
  /** Milliseconds between two requests for the assets. */
  assetsEveryMs(): number;
  onVitals(varz: Varz | null): void;
  onAssets(assets: NodeAssets | null): void;
}

const VITALS_EVERY_MS = 1_000;
/**
 * The minimum time between two polls triggered by `pollNow`. An election causes several advisories within milliseconds,
 * and without this limit each would trigger a poll.
 */
const SOONEST_MS = 60;

/**
 * Polls one node's monitor port. Each node has its own poller, so a slow node does not delay the others. Vitals
 * (`/varz`) are polled once per second. Assets (streams, consumers, routes and Raft groups) are polled less often if
 * the responses are large, and soon after `pollNow`.
 */
export class NodePoller {
  readonly #options: NodePollerOptions;
  readonly #monitor: NodeMonitor;
  #isClosed = false;
  #assetsDueAt = 0;
  /** The start time of the newest request that got a response. */
  #lastAnsweredStart = 0;
  #wake: () => void = () => {};

  constructor(options: NodePollerOptions) {
    this.#options = options;
    const { node, monitorPort, account } = options;
    this.#monitor = new NodeMonitor({ node, account, source: answersInTurns(new MonitorHttp(node, monitorPort)) });
    void this.#loop();
  }

  /** Brings the next poll of the assets forward, because they have changed. */
  pollNow(): void {
    this.#assetsDueAt = 0;
    this.#wake();
  }

  /**
   * Polls the assets at once, in addition to the regular polls. Resolves after `onAssets` has received the response.
   */
  async refresh(): Promise<void> {
    if (this.#options.isAnswering()) await this.#pollAssets(performance.now());
  }

  get monitor(): NodeMonitor {
    return this.#monitor;
  }

  /** The client for the node's monitor port; `null` while the node has no process that can respond. */
  get answering(): NodeMonitor | null {
    return this.#options.isAnswering() ? this.#monitor : null;
  }

  close(): void {
    this.#isClosed = true;
    this.#wake();
    this.#monitor.close();
  }

  async #loop(): Promise<void> {
    let vitalsDueAt = 0;
    while (!this.#isClosed) {
      const now = performance.now();
      if (!this.#options.isAnswering()) {
        this.#options.onVitals(null);
        this.#options.onAssets(null);
        await this.#pause(VITALS_EVERY_MS);
        continue;
      }
      const polls: Promise<void>[] = [];
      if (now >= vitalsDueAt) {
        vitalsDueAt = now + VITALS_EVERY_MS;
        polls.push(this.#pollVitals());
      }
      if (now >= this.#assetsDueAt) {
        this.#assetsDueAt = Number.POSITIVE_INFINITY;
        polls.push(this.#pollAssets(now));
      }
      await Promise.all(polls);
      if (this.#isClosed) return;
      const wait = Math.min(vitalsDueAt, this.#assetsDueAt) - performance.now();
      await this.#pause(Math.max(SOONEST_MS, wait));
    }
  }

  async #pollVitals(): Promise<void> {
    const varz = await this.#monitor.varz().catch(() => null);
    if (!this.#isClosed) this.#options.onVitals(varz);
  }

  async #pollAssets(startedAt: number): Promise<void> {
    const askedAt = Date.now();
    const spentBefore = this.#monitor.spentMs;
    const monitor = this.#monitor;
    const assets = await Promise.all([
      monitor.routez(),
      monitor.jsz('assets'),
      monitor.raftz(),
      monitor.raftz(this.#options.account),
      this.#neighbours(),
    ]).then(
      ([routez, jsz, ofSystem, ofLab, neighbours]): NodeAssets => ({
        routez,
        jsz,
        raftz: { ...ofSystem, ...ofLab },
        neighbours,
        askedAt,
      }),
      () => null,
    );
    if (this.#isClosed) return;
    // Schedule the next poll, unless `pollNow` has done so in the meantime.
    if (this.#assetsDueAt === Number.POSITIVE_INFINITY) {
      const every = pollAfterMs(monitor.spentMs - spentBefore, this.#options.assetsEveryMs());
      this.#assetsDueAt = startedAt + every;
    }
    // Ignore this response if a later request has already been answered.
    if (startedAt < this.#lastAnsweredStart) return;
    this.#lastAnsweredStart = startedAt;
    this.#options.onAssets(assets);
  }

  async #neighbours(): Promise<NodeAssets['neighbours']> {
    switch (this.#options.neighbours) {
      case null:
        return new Map();
      case 'gateways': {
        const { outbound_gateways: gateways } = await this.#monitor.gatewayz();
        return new Map(Object.entries(gateways).map(([name, { connection }]) => [name, reachedBy(connection)]));
      }
      case 'leafs':
        return new Map((await this.#monitor.leafz()).leafs.map((leaf) => [leaf.name, reachedBy(leaf)]));
    }
  }

  #pause(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.#wake = () => {
        clearTimeout(timer);
        this.#wake = () => {};
        setTimeout(resolve, SOONEST_MS / 4);
      };
    });
  }
}

/**
 * Parses the round-trip time of a connection. A new connection reports 0 until its first ping; `rttMs` is then `null`.
 */
function reachedBy({ rtt, port }: { rtt: string | null; port: number }): { rttMs: number | null; port: number } {
  return { rttMs: goDurationMs(rtt) || null, port };
}
