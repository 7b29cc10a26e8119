/**
 * The Node entry point of the broker library, which runs a local cluster of nats-server processes. The library does not
 * depend on Electron or a window.
 */
export { portsIn, type ClusterLayout } from './cluster/cluster-layout.ts';
export type { ClusterOptions, ConfigChange } from './cluster/cluster-options.ts';
export { Cluster } from './cluster/cluster.ts';
export { DEFAULT_TIMINGS, type ClusterTimings } from './cluster/timings.ts';
export { type NodeAction, isAllowed } from '#domain/lab/node-operations.ts';
export { type BrokerHost, type LaunchOptions, launchBrokerHost } from './host/client.ts';
export { type Leftovers, endLeftovers } from './host/leftovers.ts';
export type { NodeExit, ServerSpec } from './host/protocol.ts';
export type { ServerSignal } from './server/server-signal.ts';
