import { createHmac } from 'node:crypto';
import { LAB_USER } from '../access/model/access.ts';
import type { AccountExtras, LabAccess } from '../access/model/lab-access.ts';
import type { NodeName, NodePorts } from '../lab/model/node.ts';
import type { ServerListeners } from './listeners.ts';

/**
 * The input for rendering the configuration of one server. Paths are absolute and use the separators of the platform.
 */
export interface ServerConfig {
  node: NodeName;
  ports: NodePorts;
  /** The node's own folder: pid file and ports file. */
  dir: string;
  /** JetStream's folder. The server appends `jetstream` to it. */
  storeDir: string;
  /**
   * The JetStream storage limits of this node, in bytes. Always set: without them the server reserves 75 % of the
   * machine's memory and free disk space.
   */
  limits: { maxMemoryStore: number; maxFileStore: number };
  /** `null` for a single server. */
  cluster: ClusterConfig | null;
  /** How this server reaches the other sites. Set only in a lab of several sites. */
  joined?: JoinedConfig;
  /** Set only if nodes were added to the lab or removed from it. */
  member?: MemberConfig;
  /** Whether the servers must place no new replica on this one, because it is about to be removed. */
  isExcluded?: boolean;
  secrets: LabSecrets;
  /** The subject mappings and the additional users of the account LAB. */
  account?: AccountExtras;
  /** How clients log in. By default, they need no credentials. `dir` is the folder with the certificates. */
  access?: LabAccess & { dir: string };
  listeners?: ServerListeners | undefined;
  /** Lines that the user adds, in the server's configuration syntax. */
  additions?: string;
}

export interface ClusterConfig {
  name: string;
  /** The listening ports of the link proxies to which this node opens routes. JetStream needs at least one route. */
  dials: number[];
}

/** The extra settings that each node needs once nodes were added to the lab or removed from it. */
interface MemberConfig {
  /**
   * The number that replaces `{node}` in the user's configuration lines. It is the node's slot plus 1, so it has one
   * digit even for n12.
   */
  number: number;
  /** The nodes that this node replaces. It gets their tags in addition to its own. */
  replaces: readonly NodeName[];
  /** The client port that this node advertises to clients. */
  announced: number;
}

/** How a server reaches the other sites of the lab, always through link proxies. */
export interface JoinedConfig {
  /** The JetStream domain. Set only if the lab has edges. */
  domain?: string | undefined;
  /** This server's own gateway port, and for each other region the ports of the proxies to that region's nodes. */
  gateway?: { port: number; remotes: readonly { name: string; dials: readonly number[] }[] } | undefined;
  /** The port that edges connect to. */
  leafPort?: number | undefined;
  /** For an edge: the ports of the proxies through which it can open its leaf connection. */
  leafDials?: readonly number[] | undefined;
}

/** The passwords of the lab, generated at random for each start. Never write them to a log, event or error. */
export interface LabSecrets {
  /** Password of user `sys` in account SYS. */
  systemPassword: string;
  /** The password of all routes and gateways. It keeps other programs from joining the cluster. */
  routePassword: string;
}

/** The secret path below which the servers' own monitor ports answer, so that a web page that scans ports reads nothing. */
export function monitorPath({ routePassword }: LabSecrets): string {
  return `/${createHmac('sha256', routePassword).update('monitor').digest('hex').slice(0, 32)}`;
}

/**
 * The password of the user "lab". It is not a secret: clients can connect to an open lab without it. It exists because
 * some tools need credentials to connect.
 */
export const LAB_PASSWORD = LAB_USER;

export const SYSTEM_ACCOUNT = 'SYS';
export const SYSTEM_USER = 'sys';
export const ROUTE_USER = 'route';
