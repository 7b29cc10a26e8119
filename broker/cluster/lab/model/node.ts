import { z } from 'zod';
import { ServerVersion } from '../../server/model/server-version.ts';
import { NODE_NAME } from './node-name.ts';

export const NodeName = z.string().regex(NODE_NAME, 'a node is named n1, n2, …');
export type NodeName = z.infer<typeof NodeName>;

/**
 * Who started an action: the window (`app`), the command line, an assistant, a node's supervisor or a lesson. Fields
 * of this type are `null` if that is unknown.
 */
export const Actor = z.enum(['app', 'cli', 'assistant', 'supervisor', 'lesson']);
export type Actor = z.infer<typeof Actor>;

/** The actors that can connect to a host. */
export const ClientActor = Actor.exclude(['supervisor', 'lesson']);
export type ClientActor = z.infer<typeof ClientActor>;

const since = z.number().describe('milliseconds since the epoch');
const pid = z.number().int();
const Exit = { exitCode: z.number().nullable(), signal: z.string().nullable() };

/** The state of a node's process. Faults are separate and not part of it. */
export const NodeState = z.discriminatedUnion('at', [
  /** The node has no process because the user stopped it. `how` says how its last process ended. */
  z.object({
    at: z.literal('stopped'),
    since,
    how: z.enum(['never-started', 'stopped', 'killed', 'lame-duck']),
    by: Actor.nullable(),
    lastPid: pid.nullable(),
    /** The signal that stopped the process; missing if the process exited by itself. */
    step: z.enum(['term', 'interrupt', 'kill']).optional(),
    ...Exit,
  }),
  z.object({ at: z.literal('starting'), since, pid, attempt: z.number().int() }),
  /** The process answers, but JetStream is not current yet. `waitingFor` is the server's own reason. */
  z.object({ at: z.literal('joining'), since, pid, waitingFor: z.string() }),
  z.object({ at: z.literal('ready'), since, pid }),
  z.object({ at: z.literal('paused'), since, pid, by: Actor.nullable() }),
  z.object({ at: z.literal('lame-duck'), since, pid, by: Actor.nullable() }),
  z.object({ at: z.literal('stopping'), since, pid, by: Actor.nullable() }),
  /** The process ended unexpectedly. `retryAt` is when Jetlab restarts it, `null` if Jetlab has given up. */
  z.object({
    at: z.literal('crashed'),
    since,
    lastPid: pid.nullable(),
    ...Exit,
    crashes: z.number().int(),
    retryAt: since.nullable(),
    fatal: z.string().nullable(),
    logTail: z.array(z.string()),
  }),
]);
export type NodeState = z.infer<typeof NodeState>;

export const NodePorts = z.object({
  /** The port for applications: Jetlab's client link for the node. */
  client: z.number().int(),
  /** Additional ports for applications, which this node has taken over from removed nodes. */
  inherited: z.array(z.number().int()).optional(),
  /** The server's own client port, which only Jetlab uses. */
  directClient: z.number().int(),
  route: z.number().int(),
  monitor: z.number().int(),
  /**
   * The ports that servers of the other region (`gateway`) and edges (`leaf`) connect to. Set only in a lab of several
   * sites.
   */
  gateway: z.number().int().optional(),
  leaf: z.number().int().optional(),
});
export type NodePorts = z.infer<typeof NodePorts>;

export const NodeSnapshot = z.object({
  name: NodeName,
  state: NodeState,
  ports: NodePorts,
  /**
   * The member that this node was started to replace, until that member is removed. Until then, this node has a
   * temporary client port.
   */
  replacing: NodeName.optional(),
  /**
   * Figures from the latest answer of /varz; `null` while the node does not answer. Rates are per second, measured
   * since the previous answer.
   */
  vitals: z
    .object({
      serverId: z.string(),
      version: z.string(),
      startedAt: since,
      cpuPercent: z.number(),
      memoryBytes: z.number(),
      messagesPerSecond: z.number(),
      connections: z.number().int(),
      slowConsumers: z.number().int(),
      storedBytes: z.number(),
      /** The storage that streams can still use or reserve, in bytes. Missing in old recordings. */
      free: z.object({ file: z.number(), memory: z.number() }).optional(),
    })
    .nullable(),
  /** The folder in which the node stores its data. */
  storeDir: z.string(),
  /** The nats-server version for the node's next start. Missing in old recordings. */
  version: ServerVersion.optional(),
});
export type NodeSnapshot = z.infer<typeof NodeSnapshot>;

/**
 * A node's figures over the last minute: one sample per second, oldest first. A sample is `null` if the node did not
 * answer.
 */
export const NodeHistory = z.object({
  cpuPercent: z.array(z.number().nullable()),
  memoryBytes: z.array(z.number().nullable()),
  messagesPerSecond: z.array(z.number().nullable()),
});
export type NodeHistory = z.infer<typeof NodeHistory>;

/** A client connection from /connz. Fields that the server does not send are `null`. */
export const ClientConnection = z.object({
  node: NodeName,
  cid: z.number(),
  name: z.string().nullable(),
  kind: z.string().nullable(),
  language: z.string().nullable(),
  version: z.string().nullable(),
  account: z.string().nullable(),
  /** `true` for Jetlab's own connections. */
  own: z.boolean(),
  /** `true` if the client connects through Jetlab's client link. */
  proxied: z.boolean(),
  rtt: z.string().nullable(),
  uptime: z.string().nullable(),
  pendingBytes: z.number().nullable(),
  inMessages: z.number().nullable(),
  outMessages: z.number().nullable(),
  subscriptions: z.number().nullable(),
});
export type ClientConnection = z.infer<typeof ClientConnection>;

/** Shows the user what wiping a stopped node would delete, and which of that data other nodes also have. */
export const WipePreview = z.object({
  node: NodeName,
  bytes: z.number(),
  files: z.number().int(),
  /** Every stream with a replica on the node, as last known. */
  streams: z.array(
    z.object({
      name: z.string(),
      messages: z.number().nullable(),
      bytes: z.number().nullable(),
      /** Other nodes with a replica. If it is empty, the wipe deletes the only copy. */
      keptBy: z.array(NodeName),
    }),
  ),
});
export type WipePreview = z.infer<typeof WipePreview>;

export const LogLevel = z.enum(['DBG', 'TRC', 'INF', 'WRN', 'ERR', 'FTL']);
export type LogLevel = z.infer<typeof LogLevel>;

export const LogLine = z.object({
  node: NodeName,
  /** The number of the log line, counted while the host is running. It orders the lines of one node. */
  seq: z.number().int(),
  at: since,
  level: LogLevel,
  text: z.string(),
});
export type LogLine = z.infer<typeof LogLine>;
