import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { LabSite, SiteName } from './lab-shape.ts';
import { NodeName, NodeSnapshot } from './node.ts';

const since = z.number().describe('milliseconds since the epoch');

export const Persistence = z.enum(['persistent', 'ephemeral']);
export type Persistence = z.infer<typeof Persistence>;

/** The five steps of starting the lab, in order. */
export const BootStepId = z.enum(['server-program', 'processes', 'routes', 'meta-leader', 'jetstream']);
export type BootStepId = z.infer<typeof BootStepId>;

export const BootStep = z.object({
  id: BootStepId,
  state: z.enum(['waiting', 'running', 'done', 'failed']),
  /** What Jetlab observed in this step, as text for the user: "n1 n2 n3 answer on ports 4222 4223 4224". */
  evidence: z.string(),
  /** The node whose log is most relevant to this step. */
  node: NodeName.nullable(),
  startedAt: since.nullable(),
  tookMs: z.number().nullable(),
  /** Progress of a step: 2 of 3 routes, or bytes of a download. `total` is null if unknown. */
  progress: z.object({ done: z.number(), total: z.number().nullable(), unit: z.enum(['', 'B']) }).nullable(),
});
export type BootStep = z.infer<typeof BootStep>;

/** The state of the link between two nodes of the same cluster. All data between them passes through Jetlab's proxy. */
export const LinkSnapshot = z.object({
  id: z.string().describe('dialer-target, for example n1-n2'),
  from: NodeName,
  to: NodeName,
  proxyPort: z.number().int(),
  targetPort: z.number().int(),
  /** What Jetlab's proxy does with the data. With `shape`, the data passes but is delayed or throttled. */
  mode: z.enum(['pass', 'reset', 'hold', 'shape']),
  /** The state of the route, from /routez of both servers. `unknown` while neither responds. */
  route: z.enum(['connected', 'half', 'none', 'unknown']),
  /** The last round trip that the servers measured, in milliseconds. */
  rttMs: z.number().nullable(),
  since,
  bytesPerSecond: z.object({ up: z.number(), down: z.number() }),
});
export type LinkSnapshot = z.infer<typeof LinkSnapshot>;

/**
 * The state of all connections between a site and the first region: gateways or a leaf connection. Like routes, they
 * pass through Jetlab's proxies. If a fault affects only some of these connections, `mode` is `shape`. `route` is
 * `half` while only some of the servers that answer have their gateway or leaf connection.
 */
export const JoinSnapshot = LinkSnapshot.omit({ proxyPort: true, targetPort: true }).extend({
  kind: z.enum(['gateway', 'leaf']),
  /**
   * The open gateway or leaf connections. Each server opens one, to a node of its choice in the other site. Missing in
   * old recordings.
   */
  connections: z
    .array(z.object({ from: NodeName, to: NodeName, rttMs: z.number().nullable() }))
    .optional()
    .describe('the connections that servers keep to the other site'),
  from: SiteName,
  to: SiteName,
});
export type JoinSnapshot = z.infer<typeof JoinSnapshot>;

export const ServerProgram = z.object({
  path: z.string(),
  version: z.string(),
  source: z.enum(['bundled', 'environment', 'cache', 'path', 'fetched']),
  sha256: z.string(),
  /**
   * How the nats-server binary was verified: "signature of the package archive", "published SHA-256", "version only".
   */
  verification: z.string(),
});
export type ServerProgram = z.infer<typeof ServerProgram>;

export const LabPhase = z.enum(['off', 'starting', 'ready', 'degraded', 'no-quorum', 'stopping', 'failed']);
export type LabPhase = z.infer<typeof LabPhase>;

/** A summary of the lab, for the tray icon and for the confirmation before the cluster stops. */
export const LabSummary = z.object({
  phase: LabPhase,
  up: z.number().int(),
  nodes: z.number().int(),
  /** How many faults are active. */
  faults: z.number().int(),
  /**
   * What is running: the stream that the load generator publishes to, and the names of the experiment and the lesson.
   * Each is `null` if that activity is not running.
   */
  load: z.string().nullable().describe('the stream'),
  experiment: z.string().nullable(),
  lesson: z.string().nullable(),
});
export type LabSummary = z.infer<typeof LabSummary>;

/** The whole lab at one moment. Sent after each change, but at most four times per second if only figures change. */
export const LabSnapshot = z.object({
  revision: z.number().int(),
  at: since,
  /** When the lab was last started. A different value means that it has been restarted. */
  startedAt: since.nullable(),
  phase: LabPhase,
  failure: ErrorValue.nullable(),
  persistence: Persistence,
  /**
   * The nats-server binary of the node with the oldest version. That version determines which features the cluster
   * supports.
   */
  program: ServerProgram.nullable(),
  boot: z.array(BootStep),
  nodes: z.array(NodeSnapshot),
  links: z.array(LinkSnapshot),
  /**
   * Set after nodes were added or removed. `founded` is the original number of nodes, and `lastNumber` is the highest
   * node number used so far.
   */
  changed: z.object({ founded: z.number().int(), lastNumber: z.number().int() }).optional(),
  /** `sites` and `joins` exist only in a lab of several sites. */
  sites: z.array(LabSite).optional(),
  joins: z.array(JoinSnapshot).optional(),
  meta: z.object({ leader: NodeName.nullable(), term: z.number().nullable(), since: since.nullable() }),
  ports: z.object({
    base: z.number().int(),
    /** Set if the requested ports were in use: the first such port, and the program that holds it. */
    moved: z.object({ port: z.number(), holder: z.string().nullable() }).nullable(),
  }),
  /** Notices for the user, for example about a renamed database. */
  notices: z.array(z.object({ id: z.string(), at: since, text: z.string() })),
});
export type LabSnapshot = z.infer<typeof LabSnapshot>;
