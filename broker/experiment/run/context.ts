import type { Guests } from '#domain/access/guests.ts';
import type { FaultRecipe, Injection, NodeAim } from '#domain/lab/fault.ts';
import type { NodeName, NodeState } from '#domain/lab/node.ts';
import type { MemberChange, MemberOperation } from '#domain/member/member-change.ts';
import type { Login } from '../../login/index.ts';
import type { NodeMonitor } from '../../monitor/index.ts';
import type { ClientServer } from '../client/protocol.ts';

/** What an experiment needs from the running lab. */
export interface ExperimentContext {
  /** The lab's current nodes. The experiment's steps can add and remove nodes. */
  readonly nodes: readonly NodeName[];
  /** Where clients connect to the nodes: the client links. */
  readonly servers: readonly ClientServer[];
  /** The login for clients that have no user of their own. */
  readonly login: Login;
  readonly guests: GuestPort;
  stateOf(node: NodeName): NodeState;
  ask(node: NodeName): Pick<NodeMonitor, 'jsz' | 'varz'>;
  /** Makes a JetStream API request in the lab's account, not through the client links. @throws JetlabError */
  request(subject: string, body: object, what: string): Promise<Record<string, unknown>>;
  /** Reports advisories of the servers until you call the returned function. */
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
  /** Adds a listener that is called again for each injection when its proof is known, and when it has ended. */
  onChange(listener: (injection: Injection) => void): () => void;
}

interface MemberPort {
  /** The node that has a role now. @throws JetlabError */
  nodeOf(aim: NodeAim): Promise<NodeName>;
  /**
   * Changes the lab's members. Refuses if any stream other than `stream` would lose data or replicas.
   *
   * @throws JetlabError
   */
  make(change: MemberChange, stream: string): Promise<MemberOperation>;
}
