import type { ClusterContext, FaultInjector } from '#broker/cluster/fault/index.ts';
import { jetStreamOn } from '#broker/cluster/jetstream/ask-once.ts';
import { portsIn } from '#broker/cluster/lab/cluster-layout.ts';
import type { Cluster } from '#broker/cluster/lab/cluster.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { consumerGroupId, META_GROUP, streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { ClusterError } from './cluster-error.ts';
import { waitOrThrow } from './wait-or-throw.ts';

/** How long to wait for a leader. After a crash an election takes up to 9 s. */
const ELECTION_MS = 20_000;
/** The longest time that a newly created stream may take to appear in the monitoring data of every node. */
const NEW_STREAM_MS = 1_000;

/** Waits for leaders and replicas. After a timeout, the error says what was missing. */
export class ClusterWaits {
  readonly #options: { cluster: Cluster; context: ClusterContext; injector: FaultInjector };

  constructor(options: { cluster: Cluster; context: ClusterContext; injector: FaultInjector }) {
    this.#options = options;
  }

  metaLeader(): Promise<NodeName> {
    const poll = async () => (await this.#options.context.groups()).find(({ id }) => id === META_GROUP)?.leader;
    return waitOrThrow('The election of the meta leader', poll, {
      timeoutMs: ELECTION_MS,
      lastSeen: () => this.#words(),
    });
  }

  /** Resolves when the stream and its consumers have leaders, and every replica is up to date. */
  async ready(stream: string, timeoutMs: number): Promise<void> {
    await this.led(stream, undefined, timeoutMs);
    let waitingFor = '';
    const poll = async (): Promise<boolean> => {
      const groups = (await this.#options.context.groups()).filter((group) => group.stream === stream);
      const missing = groups.flatMap((group) => this.#unready(group));
      const own = groups.find((group) => group.kind === 'stream');
      if (missing.length === 0 && own !== undefined) missing.push(...(await this.#behind(own)));
      waitingFor = missing.join(', ');
      return own !== undefined && waitingFor === '';
    };
    await waitOrThrow(`Waiting for ${stream}`, poll, { timeoutMs, lastSeen: () => waitingFor });
  }

  /** Waits until the stream or consumer has a leader, and returns its Raft group. */
  async led(
    stream: string,
    consumer: string | undefined,
    timeoutMs = ELECTION_MS,
  ): Promise<RaftGroup & { leader: NodeName }> {
    const id = consumer === undefined ? streamGroupId(stream) : consumerGroupId(stream, consumer);
    const begun = performance.now();
    let groups: RaftGroup[] = [];
    const poll = async () => {
      groups = await this.#options.context.groups();
      const group = groups.find((group) => group.id === id);
      if (group?.leader != null && group.quorum.held) return { found: { ...group, leader: group.leader } };
      return group === undefined && performance.now() - begun > NEW_STREAM_MS && { found: null };
    };
    const lastSeen = () => `no leader has a majority; ${this.#words()}`;
    const { found } = await waitOrThrow(`The election of a leader of ${consumer ?? stream}`, poll, {
      timeoutMs,
      lastSeen,
    });
    if (found === null) throw this.#notFound(stream, consumer, groups);
    return found;
  }

  #notFound(stream: string, consumer: string | undefined, groups: readonly RaftGroup[]): ClusterError {
    const isStream = consumer === undefined || !groups.some((group) => group.id === streamGroupId(stream));
    const kind = isStream ? 'stream' : 'consumer';
    const [name, place] = isStream ? [stream, 'The cluster'] : [consumer ?? '', stream];
    const known = groups
      .filter((group) => group.kind === kind && (isStream || group.stream === stream))
      .flatMap((group) => (isStream ? group.stream : group.consumer) ?? []);
    const similar = known.find((item) => item.toLowerCase() === name.toLowerCase());
    const down = this.#down();
    const words = [
      `There is no ${kind} ${name}${down === '' ? '' : ` on the running nodes (${down})`}.`,
      similar === undefined
        ? `${place} has ${known.length === 0 ? `no ${kind}s` : known.join(', ')}. Create it first.`
        : `Names are case-sensitive: write ${similar}.`,
    ];
    return new ClusterError(`${kind}-not-found`, words.join(' '));
  }

  /**
   * Returns the reasons why the group is not ready yet: that it has no leader, or one phrase for each replica that is
   * not up to date.
   */
  #unready({ label, leader, members, quorum }: RaftGroup): string[] {
    if (leader === null || !quorum.held) return [`${label} has no leader with a majority`];
    const isBroken = this.#options.injector.set.length > 0;
    return members
      .filter(({ role }) => role !== 'leader' && role !== 'follower' && !(role === 'offline' && isBroken))
      .map(({ node, role }) => `the replica of ${label} on ${node} is ${role}`);
  }

  /**
   * Returns a phrase for each follower that the stream's leader does not report as current. After a restart, the leader
   * can still report a replica as behind for a moment after the replica has caught up.
   */
  async #behind({ label, leader, members }: RaftGroup): Promise<string[]> {
    if (leader === null || members.length < 2) return [];
    const port = portsIn(this.#options.cluster.layout.block, leader).directClient;
    const { cluster } = await jetStreamOn(port).streamInfo(label, { request: `the state of ${label}` });
    const replicas = cluster?.replicas ?? [];
    const counted = members.filter(({ role }) => role === 'follower').map(({ node }) => node);
    return replicas
      .filter(({ name, current }) => !current && counted.includes(name))
      .map(({ name }) => `the replica of ${label} on ${name} is catching up`);
  }

  #words(): string {
    return this.#down() || 'every node is ready';
  }

  /** Describes the nodes that are not ready: "n1 is stopped, n2 is paused". Empty if every node is ready. */
  #down(): string {
    const states = Object.entries(this.#options.cluster.states()).filter(([, state]) => state.at !== 'ready');
    return states.map(([node, state]) => `${node} is ${state.at}`).join(', ');
  }
}
