/**
 * The Node entry point of the broker library, which runs a local cluster of nats-server processes. The library does not
 * depend on Electron or a window.
 */
export { portsIn, type ClusterLayout } from './cluster/lab/cluster-layout.ts';
export type { ClusterOptions, ConfigChange } from './cluster/lab/cluster-options.ts';
export { Cluster } from './cluster/lab/cluster.ts';
export { DEFAULT_TIMINGS, type ClusterTimings } from './cluster/lab/timings.ts';
export { type NodeAction, isAllowed } from './cluster/lab/model/node-operations.ts';
export type { LaunchOptions } from './cluster/host/client.ts';
export { type BrokerHost, launchBrokerHost } from './observe/host/launch.ts';
export { type Leftovers, endLeftovers } from './cluster/host/leftovers.ts';
export type { NodeExit, ServerSpec } from './cluster/host/protocol.ts';
export type { ServerSignal } from './cluster/server/server-signal.ts';
