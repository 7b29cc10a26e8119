import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';
import type { NodeName, NodeState } from '#broker/cluster/lab/model/node.ts';
import type { LabLimits } from '#broker/cluster/limits/model/limits.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { NodeMonitor, StreamDetail } from '#broker/cluster/monitor/index.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { CallClient } from '#broker/observe/host/call-client.ts';
import type { PublishCounts } from '#broker/observe/host/program-client.ts';
import type { ObservedPublish } from '#broker/observe/program/index.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { Server } from '#platform/nats/dial.ts';
import type { Pace } from '#platform/nats/pinned-connection.ts';
import type { Cell } from '#platform/rpc/cell.ts';
import type { GivenUpCounts } from './given-up-counts.ts';
import type { NodeAnswer } from './node-answers.ts';

/**
 * The servers that a service works on: the lab, or a remote cluster. The services of streams, messages and stores use
 * only this interface.
 */
export interface Target {
  readonly status: TargetStatus;
  readonly watch: TargetPoller;
  /** The current connection to the servers. @throws JetlabError `lab-not-running` */
  readonly run: TargetSession;
  readonly runOrNull: TargetSession | null;
  /** @throws JetlabError `lab-not-running` */
  requireRunning(): void;
  /** Keeps the connection open until the returned function is called. The lab does not have this method. */
  hold?(): () => void;
  /**
   * Registers a listener that is called each time a new `run` begins: when the lab starts, or the connection to remote
   * servers opens.
   */
  onRun(notify: () => void): () => void;
  /**
   * Registers a callback that is called each time before the lab stops or the connection closes, so that services can
   * finish first.
   */
  beforeStop(end: () => void | Promise<void>): void;
}

/** A target whose connection stays open until `release` is called. */
export interface OpenedTarget {
  target: Target;
  /** Mappings and users; `null` where Jetlab cannot read the configuration of the servers. */
  extras: AccountExtras | null;
  release(): void;
}

/** What Jetlab currently knows about a target's servers and Raft groups. */
export interface TargetStatus {
  readonly nodes: readonly NodeName[];
  /** Whether a member of a Raft group has been removed from the cluster. Only the lab can tell. */
  isRemoved?(node: string): boolean;
  /**
   * Returns the old member that this node was started to replace, as long as that member has not been removed. Only the
   * lab can tell.
   */
  replacing?(node: NodeName): NodeName | undefined;
  /** The servers' version; `null` before the first response. */
  readonly program: { version: string } | null;
  readonly groups: Cell<RaftGroup[]>;
  readonly meta: { leader: NodeName | null };
  /** The data of an ephemeral lab is deleted when it stops. */
  readonly persistence: 'persistent' | 'ephemeral';
  /** Jetlab is starting the servers, so a missing leader is normal. */
  readonly isStarting: boolean;
  group(id: string): RaftGroup | null;
  state(node: NodeName): NodeState;
}

/** The servers' last reports about streams and consumers. */
export interface TargetPoller {
  readonly answers: readonly NodeAnswer[];
  /** The lab's streams whose last replica was on a removed node. They have no Raft group, and are not in `answers`. */
  readonly stranded?: readonly StreamDetail[];
  /** The lab's streams that were deleted while all their nodes were down. */
  readonly deletedStreams?: ReadonlySet<string>;
  /** The poll interval in milliseconds, if it is longer than a few seconds. */
  readonly apartMs?: number;
  /**
   * `true` while polling is suspended because nobody needs the lists of streams and consumers. Changes on the servers
   * then do not appear in those lists.
   */
  readonly isIdle?: boolean;
  /**
   * For each consumer, the number of messages that have reached `max_deliver` since Jetlab subscribed to advisories.
   */
  readonly givenUp: Pick<GivenUpCounts, 'of'>;
  /** Registers a listener that is called after each response of the servers. */
  onAssets(notify: () => void): () => void;
  /**
   * Adds a condition for polling at the fast interval: the poller does so while `isWatched` returns true. The lab polls
   * faster still for a list with counts of messages.
   */
  alsoWatchedBy(isWatched: () => boolean, options?: { isList: boolean }): void;
  /** Call it when a window has subscribed or unsubscribed. */
  watchersChanged(): void;
  /**
   * Marks the consumers of a stream, or of all streams for `null`, as shown in a window until the returned function is
   * called.
   */
  watchConsumers(stream: string | null): () => void;
}

/**
 * The connections to a target's servers, from one start of the lab to its stop, or from connecting to remote servers to
 * disconnecting. That period is called a run.
 */
export interface TargetSession {
  readonly account: AccountSession;
  /** The session with each edge's own JetStream, by the name of the edge. Only the lab has edges. */
  readonly edges?: ReadonlyMap<string, AccountSession>;
  /** The limits that the user has set, with their origins. Only the lab has them. */
  readonly limits?: LabLimits | undefined;
  /** Set if no message can go to another account or to an edge. Only the lab can tell. */
  readonly isSelfContained?: boolean;
  /** The id by which the servers know the account. */
  readonly accountId: string;
  /** Aborted when the lab stops or the connection to the remote servers closes. */
  readonly over: AbortController;
  readonly servers: readonly Server[];
  readonly pace: Pace;
  /** The logins for the account and for the system account. `system` is `null` if there is none. */
  readonly logins: { account: Login; system: Login | null };
  /** Polls the servers as soon as possible. Call it when something has changed. */
  pollNow(): void;
  /** The monitor port of a node; `null` if it has none or does not answer. */
  monitorOf(node: NodeName): NodeMonitor | null;
  /**
   * Observes for `forMs` what applications publish. `null` if Jetlab has no proxy between the applications and the
   * servers.
   */
  hearPublishes: ((forMs: number) => Promise<ObservedPublish[]>) | null;
  /** Begins to count what applications publish. Only the lab can, and only while it can read all its clients. */
  readonly countPublishes?: () => Promise<PublishCounts | null>;
  /** The log of the programs' calls. Only the lab has one. */
  readonly callLog?: () => Promise<CallClient>;
  /** The address of the lab's network listener; `null` while it is closed. Other servers have none. */
  readonly networkAddress?: string | null;
}
