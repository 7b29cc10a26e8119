import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { ConnectionId } from '#basics/nats/connection.ts';
import { RaftGroup } from '#broker/cluster/raft/model/raft.ts';

const name = z.string();
const rttMs = z.number().nullable().describe('milliseconds, as the server measured them last');

/** A server outside the lab. */
export const RemoteServer = z.object({
  name,
  /** The server's cluster; `null` if it is unknown, or if the server is not clustered. */
  cluster: z.string().nullable(),
  version: z.string().nullable(),
  /** What the server reports about itself. `null` if no login is permitted to query it, or it does not respond. */
  facts: z
    .object({
      startedAt: z.number(),
      cpuPercent: z.number(),
      memoryBytes: z.number(),
      connections: z.number(),
      slowConsumers: z.number(),
      /** Connections to the other servers of its cluster. */
      routes: z.array(z.object({ to: name, rttMs })),
      /** Connections to other clusters. */
      gateways: z.array(z.object({ cluster: z.string(), to: name })),
      /** The leaf nodes connected to this server, and the servers to which it is a leaf node. */
      leafs: z.array(z.object({ to: name, account: z.string(), rttMs })),
    })
    .nullable(),
});
export type RemoteServer = z.infer<typeof RemoteServer>;

/** The servers of a connection, limited to what the connection's logins are permitted to see. */
export const TargetServers = z.object({
  at: z.number(),
  servers: z.array(RemoteServer),
  /**
   * The Raft groups of all accounts if there is a system account login; otherwise those of the streams that the login
   * may list.
   */
  groups: z.array(RaftGroup.extend({ account: z.string().nullable() })),
  /** Why the result is incomplete; `null` if it is complete. */
  problem: ErrorValue.nullable(),
  /** The connection that provides the system account login; `null` means this connection's own login. */
  system: ConnectionId.nullable(),
});
export type TargetServers = z.infer<typeof TargetServers>;
