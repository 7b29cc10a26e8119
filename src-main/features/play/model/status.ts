import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { TraceStart } from '#broker/observe/trace/model/trace.ts';
import { Element } from '#features/canvas/model/gesture/named-gesture.ts';
import type { Line } from '#features/design/model/wiring/offer.ts';
import { BalanceRow } from './balance.ts';
import { PlayTimes } from './times.ts';

const count = z.number().int();
const sinceEpoch = z.number().describe('milliseconds since the epoch');

export const MAX_INSTANCES = 16;

/** What the user can set for the stand-in of a service. */
export const Knobs = z.object({
  isRunning: z.boolean(),
  /** Each instance has its own connection. The instances share the planned rate. */
  instances: z.number().int().min(1).max(MAX_INSTANCES),
  /** How many messages an instance works on at once. */
  concurrency: z.number().int().min(1).max(10_000),
  /** Multiplies the planned rates of what the service publishes and puts. */
  rateFactor: z.number().min(0).max(1_000),
  /** The time that an instance works on each message. Once set, it replaces the `work` of all handlers. */
  handleMs: z.number().min(0),
  /** The share of deliveries that fail, from 0 to 1. */
  failShare: z.number().min(0).max(1),
  /** Whether the user's program takes the place of the stand-in. */
  isOwnProgram: z.boolean(),
});
export type Knobs = z.infer<typeof Knobs>;

/** What the user can set at once. A design can have a longer work time. */
export const KnobPatch = Knobs.extend({ handleMs: Knobs.shape.handleMs.max(60_000) }).partial();

export const DEFAULT_KNOBS: Knobs = {
  isRunning: true,
  instances: 1,
  concurrency: 1,
  rateFactor: 1,
  handleMs: 0,
  failShare: 0,
  isOwnProgram: false,
};

/** How the user's program connects in place of a stand-in. */
export const OwnProgram = z.object({
  /** The URLs of the service's own ports, one for each node, separated by commas. They need no login. */
  address: z.string(),
  /** The login that leads into Play on the lab's usual ports. With TLS, `address` needs the authority in it too. */
  login: z.array(z.object({ label: z.string(), value: z.string() })),
  /** Whether a client with this login is connected. `null` until the servers have answered. */
  isConnected: z.boolean().nullable(),
});
export type OwnProgram = z.infer<typeof OwnProgram>;

export const PlayedService = z.object({
  name: z.string(),
  knobs: Knobs,
  /** The knobs that the user has set, in place of what the design says. */
  changed: z.array(Knobs.keyof()),
  stoppedAt: sinceEpoch.nullable(),
  /**
   * The number of messages and bucket puts that the service has sent. The `sent…` fields are `null` if the service
   * sends nothing, and the `handled…` fields if it reads nothing. A field is also `null` if it cannot be measured.
   */
  sent: count.nullable(),
  sentPerSecond: z.number().nullable(),
  handled: count.nullable(),
  handledPerSecond: z.number().nullable(),
  /** How the user's program connects. `null` unless `knobs.isOwnProgram` is set. */
  ownProgram: OwnProgram.nullable(),
});
export type PlayedService = z.infer<typeof PlayedService>;

export const PlayedConsumer = z.object({
  name: z.string(),
  /** `pending`, `waitingForAck` and `redelivered` are `null` while the consumer does not answer. */
  pending: count.nullable(),
  waitingForAck: count.nullable(),
  redelivered: count.nullable(),
});
export type PlayedConsumer = z.infer<typeof PlayedConsumer>;

/** The measured state of a stream, or of a bucket's stream. The counts are `null` while the stream does not answer. */
export const PlayedStream = z.object({
  name: z.string(),
  messages: count.nullable(),
  bytes: count.nullable(),
  /**
   * How full the stream is, measured against the limit that it is closest to reaching. `share` is from 0 to 1. `null`
   * if the stream has neither `max_bytes` nor `max_msgs`, or does not answer.
   */
  fill: z.object({ share: z.number(), of: z.enum(['max_bytes', 'max_msgs']), limit: z.number() }).nullable(),
  /** Only for buckets: the number of keys or objects. `revision` is the bucket's last revision. */
  keys: count.nullable(),
  revision: count.nullable(),
  leader: z.string().nullable(),
  /**
   * The nodes that hold a replica, including the leader, sorted by name. `unknown`: the node runs, but no leader
   * answers.
   */
  replicas: z.array(z.object({ node: z.string(), state: z.enum(['current', 'behind', 'down', 'unknown']) })),
  /** The last time that publishers waited a second or more for an ack. `isOver` is false while they still wait. */
  lastGap: z.object({ startedAt: sinceEpoch, ms: z.number(), isOver: z.boolean() }).nullable(),
  consumers: z.array(PlayedConsumer),
});
export type PlayedStream = z.infer<typeof PlayedStream>;

/** What a message's trace says about one line of the canvas. */
export const TraceStep = z.object({
  /** `null` for the first step of a subject without a publisher. */
  from: Element.nullable(),
  to: Element,
  /** The node on which it happened, if known. */
  node: z.string().nullable(),
  /** The milliseconds from sending the message until this step. */
  afterMs: z.number(),
  /** `waiting` and `lost`: the message has not passed this line. `unknown`: Jetlab cannot observe the line. */
  outcome: z.enum(['passed', 'waiting', 'lost', 'unknown']),
  /** Its span in words. */
  text: z.string(),
});
export type TraceStep = z.infer<typeof TraceStep>;

/** A message that the user has sent, and its path on the canvas. */
export const MessageTrace = z.object({
  /** The planned subject for which it was sent. */
  planned: z.string(),
  subject: z.string(),
  payload: z.string(),
  /** What to ask `traces.read` for its trace. */
  start: TraceStart,
  steps: z.array(TraceStep),
});
export type MessageTrace = z.infer<typeof MessageTrace>;

/** A design that plays, or the last one that played. */
export const PlayStatus = z.object({
  /** `stopping`: nothing is published any more, and Jetlab computes the final balance and cleans up. */
  state: z.enum(['starting', 'playing', 'stopping', 'ended']),
  /** `null` if the design was given as text without an id. */
  designId: z.string().nullable(),
  designName: z.string(),
  startedAt: sinceEpoch,
  endedAt: sinceEpoch.nullable(),
  /** When the figures were taken. */
  measuredAt: sinceEpoch,
  /** The error that ended Play, if it was not stopped by the user. */
  failure: ErrorValue.nullable(),
  /** Why the last edit, or a part of it, has not taken effect. */
  refusedEdit: ErrorValue.nullable(),
  /**
   * Set if the stand-ins send or have sent less than planned. `share` is the share of the planned rates that they
   * reach, and `text` is a sentence for the user.
   */
  scaledDown: z.object({ share: z.number(), text: z.string() }).nullable(),
  /** Notes on where Play deviates from the design, such as a default rate for a subject that has none. */
  notes: z.array(z.object({ element: Element.nullable(), text: z.string() })),
  services: z.array(PlayedService),
  /** The messages per second on each line of the canvas, as `flows[from][to]`. Read it with `flowOn`. */
  flows: z.record(z.string(), z.record(z.string(), z.number())),
  streams: z.array(PlayedStream),
  balance: z.array(BalanceRow),
  times: PlayTimes,
  /** The path that the last message sent with `play.sendOne` has taken so far. */
  trace: MessageTrace.nullable(),
  /**
   * Set when Play has ended: the parts of the design that could lose messages, but were not played or could not be
   * checked.
   */
  unchecked: z.array(z.string()),
});
export type PlayStatus = z.infer<typeof PlayStatus>;

/** The measured messages per second on a line; `null` if the line is not played or cannot be measured. */
export function flowOn({ flows }: Pick<PlayStatus, 'flows'>, { from, to }: Line): number | null {
  return flows[from]?.[to] ?? null;
}
