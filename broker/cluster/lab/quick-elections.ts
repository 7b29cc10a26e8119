import { setTimeout as delay } from 'node:timers/promises';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { clientOptions, withSafeClose, type Login } from '../login/index.ts';
import { NodeMonitor, nodesAcross } from '../monitor/index.ts';
import { EARLY_VOTES, earlyVotes, type EarlyVote, type NodeGroups } from '../raft/model/election/early-votes.ts';
import { writeVoteRequest } from '../raft/model/election/raft-message.ts';
import { regionNodes, type LabSite } from './model/lab-shape.ts';
import type { NodeName, NodePorts } from './model/node.ts';

/** The poll interval is short, because Raft groups appear one after the other while the servers load their data. */
const POLL_MS = 30;
const SLOW_POLL_MS = 90;
/**
 * How long to wait before repeating a vote request. A member of the Raft group begins an election within 0.8 s of such
 * a request, and a second request in that time would restart the member's timer.
 */
const BEGINS_WITHIN_MS = 1_000;
/**
 * Polling continues for at least this long after a call of `watchForLeaderless`, even if every Raft group still has a
 * leader. Servers need up to this long to notice a cut link or to load their groups.
 */
const MIN_WATCH_MS = 1_000;
const MAX_WATCH_MS = 15_000;
/**
 * The largest fraction of time that may be spent on parsing poll responses. The responses grow with the number of
 * streams.
 */
const SHARE = 0.1;

export interface QuickElectionsOptions {
  sites(): readonly LabSite[];
  ports(node: NodeName): NodePorts;
  /** Whether the node's process runs and is not paused. */
  isRunning(node: NodeName): boolean;
  /** The ids of the accounts that have streams. */
  accounts(): readonly string[];
  /** The login for the system account. */
  login: Login;
  /**
   * Whether elections may still be sped up. Called repeatedly. Once it returns `false`, the servers wait for their
   * normal election timeout.
   */
  isAllowed(): boolean;
}

/**
 * Makes leaderless Raft groups elect a leader without waiting for the election timeout of 4 to 9 s. It sends each such
 * group a vote request that prompts a normal election (see `early-votes.ts`). Use it only for a cluster whose elections
 * are not observed or measured. If it fails, the servers elect after their usual timeout.
 */
export class QuickElections {
  readonly #options: QuickElectionsOptions;
  readonly #monitors = new Map<NodeName, NodeMonitor>();
  /** The connection to each node; `null` while it is being opened. */
  readonly #lines = new Map<NodeName, NatsConnection | null>();
  readonly #asked = new Map<string, { term: number; at: number }>();
  readonly #over = new AbortController();
  #requestedAt = 0;
  #watching: Promise<void> | null = null;

  constructor(options: QuickElectionsOptions) {
    this.#options = options;
  }

  /** The names of the Raft groups that were sent a vote request, as the servers report them. */
  get asked(): ReadonlySet<string> {
    return new Set(this.#asked.keys());
  }

  /**
   * Starts or extends the polling for leaderless groups. Call this after each change that can leave groups without a
   * leader. Resolves when all groups have a leader, but not before `MIN_WATCH_MS`. Gives up after `MAX_WATCH_MS`, for
   * example if most members of a group are down.
   */
  watchForLeaderless(): Promise<void> {
    this.#requestedAt = performance.now();
    this.#watching ??= this.#watch().finally(() => (this.#watching = null));
    return this.#watching;
  }

  async close(): Promise<void> {
    this.#over.abort();
    for (const monitor of this.#monitors.values()) monitor.close();
    await Promise.allSettled([...this.#lines.values()].flatMap((line) => line?.close() ?? []));
  }

  async #watch(): Promise<void> {
    const { signal } = this.#over;
    let seen = new Set<string>();
    while (!signal.aborted && this.#options.isAllowed()) {
      const startedAt = performance.now();
      const spentBefore = this.#spentMs;
      const nodes = await this.#poll();
      if (signal.aborted || !this.#options.isAllowed()) return;
      const { leaderless, votes } = earlyVotes(nodes ?? []);
      for (const vote of votes) {
        if (seen.has(vote.group + vote.seen)) this.#ask(vote);
        else this.#connect(vote.to);
      }
      seen = new Set(votes.map((vote) => vote.group + vote.seen));
      const allHaveLeaders = nodes !== null && leaderless.length === 0;
      if (startedAt - this.#requestedAt > (allHaveLeaders ? MIN_WATCH_MS : MAX_WATCH_MS)) return;
      // The pause between polls grows with the time spent on parsing, to limit CPU use. The servers' response time does
      // not lengthen the pause: a server responds slowly while it loads its Raft groups, which is just when polls must
      // be frequent.
      const pauseMs = Math.max(allHaveLeaders ? SLOW_POLL_MS : POLL_MS, (this.#spentMs - spentBefore) / SHARE);
      await delay(pauseMs, undefined, { signal }).catch(() => undefined);
    }
  }

  get #spentMs(): number {
    return [...this.#monitors.values()].reduce((sum, { spentMs }) => sum + spentMs, 0);
  }

  /**
   * Polls the Raft state of all running nodes. Returns `null` unless all of them respond, because a silent node could
   * be a leader.
   */
  async #poll(): Promise<NodeGroups[] | null> {
    const sites = this.#options.sites();
    const running = regionNodes(sites).filter((node) => this.#options.isRunning(node));
    const isJoined = regionNodes(sites).length > (sites[0]?.nodes.length ?? 0);
    const answers = await Promise.all(
      running.map(async (node): Promise<NodeGroups | null> => {
        const monitor = this.#monitorOf(node);
        try {
          const [routez, gatewayz, ...raftz] = await Promise.all([
            monitor.routez(),
            isJoined ? monitor.gatewayz() : null,
            monitor.raftz(),
            ...this.#options.accounts().map((account) => monitor.raftz(account)),
          ]);
          const across = nodesAcross(Object.keys(gatewayz?.outbound_gateways ?? {}), sites);
          const reaches = new Set([...routez.routes.flatMap(({ remote_name }) => remote_name ?? []), ...across]);
          return { node, reaches, groups: Object.assign({}, ...raftz.flatMap((accounts) => Object.values(accounts))) };
        } catch {
          return null;
        }
      }),
    );
    const answered = answers.filter((answer) => answer !== null);
    return answered.length === running.length ? answered : null;
  }

  #monitorOf(node: NodeName): NodeMonitor {
    const monitor =
      this.#monitors.get(node) ?? new NodeMonitor({ node, monitorPort: this.#options.ports(node).monitor });
    this.#monitors.set(node, monitor);
    return monitor;
  }

  #ask({ group, to, term, candidate }: EarlyVote): void {
    const before = this.#asked.get(group);
    const hasBegun = before === undefined || term > before.term + 1;
    if (!hasBegun && performance.now() - before.at < BEGINS_WITHIN_MS) return;
    const line = this.#lines.get(to);
    if (!line) return this.#connect(to);
    this.#asked.set(group, { term, at: performance.now() });
    const request = writeVoteRequest({ candidate, term, last: { term: 0, index: 0 } });
    line.publish(`$NRG.V.${group}`, request, { reply: EARLY_VOTES });
  }

  /**
   * Opens the connection to a node, but sends no vote request yet. The request waits for the next poll, because this
   * poll's Raft state will be stale once the connection is open.
   */
  #connect(node: NodeName): void {
    // Skip a node that is already connected, or that was removed during the poll.
    if (this.#lines.has(node) || !regionNodes(this.#options.sites()).includes(node)) return;
    this.#lines.set(node, null);
    const address = `127.0.0.1:${this.#options.ports(node).directClient}`;
    const options = { servers: address, name: 'jetlab-elections', reconnect: false };
    connect({ ...clientOptions(this.#options.login, [address]), ...options }).then(
      (opened) => {
        const line = withSafeClose(opened);
        if (this.#over.signal.aborted) return void line.close();
        this.#lines.set(node, line);
        void line.closed().then(() => this.#lines.delete(node));
      },
      () => this.#lines.delete(node),
    );
  }
}
