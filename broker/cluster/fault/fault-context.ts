import type { ClientPlan, FaultyClient } from '../fault-client/index.ts';
import type { LabSite } from '../lab/model/lab-shape.ts';
import type { NodeName } from '../lab/model/node.ts';
import type { NodeStore } from '../lab/node-store.ts';
import type { NodeControl } from '../lab/node-supervisor.ts';
import type { LinkMode, LinkStats } from '../link/index.ts';
import type { NodeMonitor } from '../monitor/index.ts';
import type { RaftGroup } from '../raft/model/raft.ts';
import type { ConsumerReading } from './consumer-reading.ts';
import type { Trip, TripState } from './model/trip.ts';
import type { ClientProbe } from './probe/client-probe.ts';
import type { RouteProbe } from './probe/route-probe.ts';

/** A connection that a node keeps to another site. */
export interface Dialled {
  /** The proxy that carries the connection, and the node at its other end. `null` if the connection passes no proxy. */
  link: { id: string; to: NodeName } | null;
  /** The last round trip that the server measured. */
  rttMs: number | null;
}

/**
 * Everything that a fault can use. A fault refers to nodes and links by their names in the lab, and gets no access to
 * pids, ports, paths or hosts. So a fault can never affect anything outside the lab.
 */
export interface FaultContext {
  readonly nodes: readonly NodeName[];
  readonly sites: readonly LabSite[];
  readonly platform: NodeJS.Platform;
  /** The node's process and its controls. @throws JetlabError `node-unknown` */
  node(name: NodeName): NodeControl;
  /** The Raft groups as the nodes report them now. */
  groups(): Promise<RaftGroup[]>;
  /** Returns the node that Jetlab's load generator is connected to; `null` if it is not connected. */
  loadNode(): NodeName | null;

  /**
   * Asks the group's leader to step down. Returns the old and the new leader; `to` is `null` if no election followed.
   */
  stepDown(group: RaftGroup, preferred: NodeName | null): Promise<{ from: NodeName; to: NodeName | null }>;

  setLinkMode(link: string, mode: LinkMode): Promise<void>;
  linkStats(): Promise<LinkStats[]>;
  /** Sets and ends trips for the user's programs that are connected through the client links. */
  readonly programs: {
    names(): Promise<string[]>;
    setTrip(id: string, trip: Trip): Promise<void>;
    tripState(id: string): Promise<TripState>;
    endTrip(id: string): Promise<TripState>;
  };

  /**
   * Changes the node's stored data. Allowed only while the node has no process.
   *
   * @throws JetlabError `node-store-held`
   */
  changeStore<T>(node: NodeName, work: (store: NodeStore) => Promise<T>): Promise<T>;
  /**
   * Reads the node's stored data. Allowed only while the node has no process or is paused.
   *
   * @throws JetlabError `node-store-held`
   */
  readStore<T>(node: NodeName, work: (store: NodeStore) => Promise<T>): Promise<T>;
  /** Sets the node's JetStream disk limit, which applies from its next start. `null` restores the default. */
  limitStore(node: NodeName, maxFileBytes: number | null): void;

  /**
   * Chooses the nats-server version that these nodes run from their next start. Resolves with the exact version.
   *
   * @throws JetlabError if that version is not available, or if it would damage what the lab stores
   */
  useServer(nodes: readonly NodeName[], version: string): Promise<string>;

  /** Returns a client for the node's monitor port. */
  ask(node: NodeName): Pick<NodeMonitor, 'varz' | 'jsz' | 'routez' | 'connz'>;
  /** Returns the gateway or leaf connections that the node has opened to other sites. @throws MonitorError */
  dialledBy(node: NodeName): Promise<Dialled[]>;
  /**
   * Asks the operating system whether the node's process with this pid has ended. Throws for a pid that this node has
   * never had.
   */
  isGone(node: NodeName, pid: number): Promise<boolean>;
  /** Opens a probe that sends test messages between two nodes. `null` if messages do not pass between them. */
  probeRoute(a: NodeName, b: NodeName): Promise<RouteProbe | null>;
  probeClient(node: NodeName): ClientProbe;
  /**
   * Opens a connection through the link and closes it. Returns the milliseconds until the close has reached the server
   * and come back; `null` if that takes longer than `withinMs`.
   */
  timeClose(link: string, withinMs: number): Promise<number | null>;

  /** The consumer as its leader reports it now. @throws JetlabError `consumer-not-found`, `stream-not-found` */
  consumer(stream: string, name: string): Promise<ConsumerReading>;
  /** The subjects of the stream; empty for a mirror. @throws JetlabError `stream-not-found` */
  subjectsOf(stream: string): Promise<string[]>;
  /**
   * Starts a misbehaving client in its own process, which exits at the latest when the lab stops. Rejects if the client
   * cannot start.
   */
  openClient(plan: ClientPlan): Promise<FaultyClient>;
  /**
   * Deletes a poison message, but only if its `Jetlab-Fault` header equals `mark`. Returns whether the message is gone:
   * `false` if the stream does not allow the deletion.
   */
  removeMarked(stream: string, sequence: number, mark: string): Promise<boolean>;
}
