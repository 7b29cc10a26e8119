import type { PlannedMapping } from '#broker/cluster/access/model/roles.ts';
import type { Placeholder } from '#features/design/model/document.ts';
import type { Handler } from '#features/design/model/flow/handlers.ts';
import type { RoutedStream } from '#features/design/model/system/message-routes.ts';
import type { ElementId, Store } from '#features/design/model/system/system.ts';
import type { Through } from './balance.ts';
import type { PlayStatus } from './status.ts';

/*
 * How Play works: `planPlay` turns a design into a `PlayPlan`. The host creates the plan's account, streams and
 * consumers. A separate process runs the stand-ins, which publish and read the messages. That process tracks each
 * message with the code in `ledger/`, to compute the balance.
 */

/** Everything that Jetlab does to play a design, as plain data. */
export interface PlayPlan {
  services: string[];
  /** How the design sets up the stand-in of each service, in the same order. */
  standIns: PlanStandIn[];
  placeholders: Placeholder[];
  mappings: PlannedMapping[];
  /** Maps each planned subject that is the source of a mapping to the planned subjects that it is mapped to. */
  mapsTo: Record<string, string[]>;
  streams: PlanStream[];
  consumers: PlanConsumer[];
  publications: Publication[];
  lines: PlanLine[];
  /** The most replicas that a stream can have in the lab. */
  maxReplicas: number;
  notes: PlayStatus['notes'];
  /**
   * Sentences about the parts of the design that can lose messages but are not played. If there are any, the verdict
   * cannot be `held`.
   */
  unplayed: string[];
}

export interface PlanStandIn {
  name: string;
  instances: number;
  concurrency: number;
  handlers: PlanHandler[];
}

export interface PlanHandler extends Pick<Handler, 'input' | 'kind' | 'subjects' | 'workMs' | 'failShare'> {
  element: ElementId;
  requests: PlanOutput[];
  /** Its publishes and puts. */
  results: PlanOutput[];
}

export interface PlanOutput {
  publication: Publication;
  perInput: number;
  /** Whether a service reads it. If not, the way of a message ends here. */
  isRead: boolean;
}

/** A configuration with wire names and units. */
export type WireConfig = Record<string, unknown>;

export interface PlanStream extends RoutedStream {
  kind: Store['kind'];
  /** The `max_bytes` from the design. `config` lacks it if the lab cannot reserve that much. */
  maxBytes: unknown;
  config: WireConfig;
}

export interface PlanConsumer {
  stream: string;
  name: string;
  /** Its name on the canvas. The consumers of several instances share one. */
  plannedName: string;
  filters: string[];
  /** Whether the consumer simulates a service's watch of a bucket. Such a consumer is not in the design. */
  isWatch: boolean;
  /** How long the planned consumer can be without a reader before the server would delete it; `null` for no limit. */
  inactiveMs: number | null;
  config: WireConfig;
}

/** The messages of one publisher on one planned subject, or its puts into one bucket. */
export interface Publication {
  key: string;
  /** `null` if the design names no publisher. */
  service: string | null;
  kind: 'message' | 'request' | 'key' | 'object';
  /** The planned subject, or the name of the bucket. */
  name: string;
  /** The canvas element that gets the messages: the subject, or the stream of the bucket. */
  element: ElementId;
  perSecond: number;
  /** Whether a handler sends its messages. Its `perSecond` is then 0. */
  isCaused: boolean;
  isCritical: boolean;
  isTolerant: boolean;
  /** How long the caller of a request waits. */
  timeoutMs: number;
  /** The limit for the time of a first message with all that it causes. */
  withinMs: number | null;
  /**
   * How long a stream must keep a message: until a newer message with the same subject arrives (`last`), forever, or
   * this many milliseconds.
   */
  keep: 'last' | 'forever' | number;
  text: string | null;
  size: number;
}

/** A row of the balance, before anything is counted. */
export interface PlanLine {
  key: string;
  through: Through;
  subjects: string[];
  /**
   * The planned subjects that the line gets only in part, because a stream or filter matches only some values of a
   * placeholder. `labels` names the part that it gets, such as `orders.eu.paid`.
   */
  parts: { subject: string; labels: string[]; isCritical: boolean }[];
  /** The services that read this line. There are several only for a queue group. */
  readers: string[];
  /** The services that publish the messages of this line. */
  publishers: string[];
  isCritical: boolean;
  /** The line's consumer. `null` for a core NATS line, and for a line that counts a stream's unread messages. */
  consumer: PlanConsumer | null;
  /** The instance of the reader that has the consumer for itself, from 0; `null` if all share the line. */
  instance: number | null;
  /** Over core NATS, what each instance subscribes to; `null` if all subscribe to the whole subject. */
  ownSubjects: string[] | null;
  /**
   * Whether the design expects messages on this line. Each stream has a line for the messages that no consumer gets,
   * and only such a line can be unplanned. That happens if nothing is published to the stream, or if consumers or
   * bucket watchers read all its subjects. The line then counts only unexpected messages and the partial subjects in
   * `parts`.
   */
  isPlanned: boolean;
}

/** The fields of a stream by which it removes messages. */
export const LIMITS: readonly string[] = ['max_msgs', 'max_bytes', 'max_age', 'max_msgs_per_subject'];

/** Whether a limit of a configuration is set. The server takes 0 and -1 as "none". */
export function isLimit(value: unknown): value is number {
  return typeof value === 'number' && value > 0;
}
