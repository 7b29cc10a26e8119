import type { Guests } from '#broker/cluster/access/model/guests.ts';
import type { FaultRecipe, Injection, NodeAim } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName, NodeState } from '#broker/cluster/lab/model/node.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { MemberChange, MemberOperation } from '#broker/cluster/member/model/member-change.ts';
import type { NodeMonitor } from '#broker/cluster/monitor/index.ts';
import type { ClientServer } from '../client/protocol.ts';

/** What an experiment needs from the running lab. */
export interface ExperimentContext {
  /** The lab's current nodes. The experiment's steps can add and remove nodes. */
  readonly nodes: readonly NodeName[];
  /**
   * The address at which clients connect to each node. It is that of the node's client link, not of the server itself.
   */
  readonly servers: readonly ClientServer[];
  /** The login for clients that have no user of their own. */
  readonly login: Login;
  readonly guests: GuestPort;
  stateOf(node: NodeName): NodeState;
  ask(node: NodeName): Pick<NodeMonitor, 'jsz' | 'varz'>;
  /** Makes a JetStream API request in the lab's account, not through the client links. @throws JetlabError */
  request(subject: string, body: object, what: string): Promise<Record<string, unknown>>;
  /** Calls the listener with the servers' advisories. Returns a function that unsubscribes. */
  onEvent(listener: (event: ContextEvent) => void): () => void;
  readonly faults: FaultPort;
  readonly members: MemberPort;
}

export interface ContextEvent {
  kind: 'leader-elected' | 'quorum-lost' | 'max-deliveries';
  /** Milliseconds since the epoch, from the server. */
  at: number;
  stream: string | null;
  consumer: string | null;
  leader: NodeName | null;
}

/**
 * Gives an experiment temporary users (guests) and a temporary server certificate. The code that created the context
 * removes them afterwards.
 */
export interface GuestPort {
  /**
   * Replaces the run's temporary users and certificate on the servers. Resolves with the nodes that have loaded them.
   *
   * @throws JetlabError
   */
  change(guests: Guests): Promise<NodeName[]>;
  /** Returns the current login of one of the experiment's temporary users. */
  loginOf(name: string): Login;
}

export interface FaultPort {
  /** Resolves when the fault is active. @throws JetlabError */
  inject(recipe: FaultRecipe, boundMs: number | null): Promise<Injection>;
  clear(id: string): Promise<unknown>;
  /** Calls the listener whenever an injection changes, such as when its proof is known or it ends. */
  onChange(listener: (injection: Injection) => void): () => void;
}

interface MemberPort {
  /** Returns the node that currently has the role named by `aim`, such as leader. @throws JetlabError */
  nodeOf(aim: NodeAim): Promise<NodeName>;
  /**
   * Changes the lab's members. Refuses if any stream other than `stream` would lose data or replicas.
   *
   * @throws JetlabError
   */
  make(change: MemberChange, stream: string): Promise<MemberOperation>;
}
