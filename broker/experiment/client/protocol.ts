import { z } from 'zod';
import { NODE_NAME } from '#broker/cluster/lab/model/node-name.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { Deliveries } from '../history/deliveries.ts';
import type { Replica } from '../history/history.ts';
import type { Operations } from '../history/operations.ts';
import type { ClientFault, ConsumerSpec, PublisherSpec } from '../model/experiment-file.ts';

/**
 * Messages between the runner and the process of its clients. They go over Node's IPC channel as structured clones, so
 * that the typed arrays of the history's columns arrive unchanged.
 *
 *     runner                               clients
 *     start                      ->                            first, once
 *                                <-        status              four times a second
 *                                <-        node, proof         at once
 *     misbehave, behave          ->
 *     stop-publishing            ->
 *                                <-        published           every message has its outcome
 *     stop-consuming             ->
 *     read-back                  ->
 *                                <-        read                every replica was read, as far as it could be
 *     hand-over                  ->
 *                                <-        records             last, then the process ends
 *
 * The runner validates the shape of each message. The history checks the content of the columns.
 */
const NodeNameMessage: z.ZodType<NodeName> = z.string().regex(NODE_NAME);
const count = z.number().int().nonnegative();

/** The address at which clients reach a node: the URL of the node's client link. */
export interface ClientServer {
  node: NodeName;
  url: string;
  /**
   * Whether the node is an edge. An edge has its own JetStream, so a client connects to it only if the experiment asks
   * for that node.
   */
  isEdge?: boolean;
}

export interface PublisherJob extends Omit<PublisherSpec, 'node' | 'user' | 'subjects' | 'publishGap'> {
  index: number;
  login: Login;
  seed: number;
  /** The node that the client should connect to. */
  node: NodeName | null;
  subjectTexts: string[];
  /** The publisher's subjects, as indexes into the run's subjects. */
  subjects: number[];
}

export interface ConsumerJob extends Omit<ConsumerSpec, 'node' | 'user'> {
  index: number;
  login: Login;
  node: NodeName | null;
}

export type ToClients =
  | {
      t: 'start';
      runId: string;
      startedAt: number;
      stream: string;
      servers: ClientServer[];
      /** The login of the client that reads the stream at the end. */
      login: Login;
      publishers: PublisherJob[];
      consumers: ConsumerJob[];
    }
  | { t: 'misbehave'; id: string; client: ClientFault }
  | { t: 'behave'; id: string }
  | { t: 'stop-publishing' }
  | { t: 'stop-consuming' }
  | { t: 'read-back'; nodes: NodeName[]; subjects: string[] }
  | { t: 'hand-over' };

const PublisherFigures = z.object({
  node: NodeNameMessage.nullable(),
  acked: count,
  waiting: count,
  retriedThenAcked: count,
  lastAckAt: z.number().nullable(),
  /** When the newest acked publish was sent. */
  ackedSentAt: z.number().nullable(),
});

export type PublisherFigures = z.infer<typeof PublisherFigures>;

const ConsumerFigures = z.object({ deliveries: count, redeliveries: count, lastDeliveryAt: z.number().nullable() });

export const ClientStatus = z.object({
  /** Milliseconds since the start of the run. */
  at: z.number(),
  publishers: z.array(PublisherFigures),
  consumers: z.array(ConsumerFigures),
  /** Figures of the last quarter of a second. */
  ackedPerSecond: z.number(),
  p50Ms: z.number().nullable(),
  p99Ms: z.number().nullable(),
  longestGapMs: z.number(),
  duplicates: count,
});
export type ClientStatus = z.infer<typeof ClientStatus>;

export const FromClients = z.discriminatedUnion('t', [
  z.object({ t: z.literal('status'), status: ClientStatus }),
  /** A client connected to another node, or lost its connection. */
  z.object({ t: z.literal('node'), client: z.string(), node: NodeNameMessage.nullable(), at: z.number() }),
  /** A client's deliberate fault has taken effect, as the server's reaction shows, for example a redelivery. */
  z.object({ t: z.literal('proof'), id: z.string(), evidence: z.string(), at: z.number() }),
  /** The operating system suspended the clients' process for `lengthMs`, for example because the machine slept. */
  z.object({ t: z.literal('stall'), at: z.number(), lengthMs: z.number() }),
  z.object({ t: z.literal('published') }),
  z.object({ t: z.literal('read'), replicas: z.custom<Replica[]>((value) => Array.isArray(value)) }),
  z.object({
    t: z.literal('records'),
    operations: z.custom<Operations>(isColumns),
    deliveries: z.custom<Deliveries>(isColumns),
  }),
  z.object({ t: z.literal('failed'), text: z.string() }),
]);
export type FromClients = z.infer<typeof FromClients>;

function isColumns(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || !('length' in value)) return false;
  return Object.values(value).every((column) => !ArrayBuffer.isView(column) || sameLength(column, value.length));
}

function sameLength(column: ArrayBufferView, length: unknown): boolean {
  return 'length' in column && column.length === length;
}
