import type { Guests } from '../access/model/guests.ts';
import type { AccountExtras, LabAccess } from '../access/model/lab-access.ts';
import type { LabSecrets } from '../config/index.ts';
import type { ClusterHost } from '../host/client.ts';
import type { LabListeners } from '../link/model/listeners.ts';
import type { PortBlock } from '../ports/model/port-block.ts';
import type { LabSite } from './model/lab-shape.ts';
import type { ServerProgram } from './model/lab.ts';
import type { NodeName } from './model/node.ts';
import type { ClusterTimings } from './timings.ts';

export interface ClusterOptions {
  /**
   * The initial nodes of all sites. A lab of one cluster has one, three or five nodes, and their order decides which
   * node opens a route to which (see `port-block.ts`).
   */
  nodes: readonly NodeName[];
  /** The lab's sites. Needed only if it has several sites, or if nodes were added or removed. */
  sites?: readonly LabSite[];
  /** The lab's folder. Each node has its own folder in it. Jetlab never deletes anything outside the lab's folder. */
  dir: string;
  /** Where a node stores its data, below `dir`. Called at each start. */
  storeDir(node: NodeName): string;
  block: PortBlock;
  /** The nats-server binary for all nodes, or a function that returns the binary each time a node starts. */
  program: Pick<ServerProgram, 'path'> | ((node: NodeName) => Pick<ServerProgram, 'path'>);
  host: ClusterHost;
  secrets: LabSecrets;
  timings?: Partial<ClusterTimings>;
  /** Subject mappings and users in the configuration of the servers. */
  account?: Given<AccountExtras>;
  /** How clients log in. By default, they need no credentials. */
  access?: LabAccess;
  /** Lines that the user adds to the configuration of every server. */
  additions?: string;
  /** Whether the nodes of the first site accept WebSocket clients, MQTT clients and clients from the network. */
  listeners?: LabListeners;
}

/** A deeply readonly `T`, so that callers can pass constants. */
export type Given<T> = T extends object ? { readonly [K in keyof T]: Given<T[K]> } : T;

/** The parts of the configuration that can change while the servers run. */
export interface ConfigChange {
  account?: Given<AccountExtras>;
  access?: LabAccess;
  /** Temporary users and a temporary server certificate. Both exist only while an experiment runs. */
  guests?: Guests;
  /** The mappings and users of the account in which Play runs a design. `null` removes the account. */
  play?: AccountExtras | null;
  additions?: string;
  /**
   * The new WebSocket, MQTT and network settings. The client links apply them at once, but a server opens or closes its
   * WebSocket and MQTT ports only when it starts.
   */
  listeners?: LabListeners;
}
