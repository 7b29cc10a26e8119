import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { LoadStatus } from '#broker/cluster/load/model/load.ts';
import type { MemberOperation } from '#broker/cluster/member/model/member-change.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { Program } from '#broker/observe/program/model/program.ts';
import type { ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import type { RegionCopy } from '#features/fault/model/region-copies.ts';
import type { KvBucketSummary } from '#features/kv/model/kv-bucket.ts';
import type { LiveSourceState } from '#features/message/model/live.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import type { Value } from './reading.ts';

/** The result of a publish, a KV write or a stream creation that the learner or Jetlab has made. */
export interface WriteResult {
  at: number;
  what:
    | { kind: 'publish'; subject: string }
    | { kind: 'key'; bucket: string; key: string }
    | { kind: 'create'; stream: string };
  result:
    | { is: 'acked'; sequence: number; isDuplicate: boolean; tookMs: number }
    | { is: 'sent'; tookMs: number }
    /** A service has answered the request. */
    | { is: 'replied'; tookMs: number }
    | { is: 'refused'; code: number | null }
    | { is: 'conflict' }
    | { is: 'unknown' };
}

/** One run of the Publish form that sent a message many times, with the count of each result. */
export interface ManyPublishes {
  startedAt: number;
  subject: string;
  acked: number;
  duplicates: number;
  refused: number;
  indeterminate: number;
  lastSequence: number | null;
}

/** A message that the user has received by hand from a consumer. */
export interface ManualDelivery {
  stream: string;
  consumer: string;
  sequence: number;
  attempt: number;
  at: number;
}

/** The user's ack, nak or other reply to a delivery, with the message and the number of the delivery. */
export interface ManualAnswer extends ManualDelivery {
  how: 'ack' | 'double-ack' | 'nak' | 'progress' | 'term';
}

/** One key of a bucket, as its leader reports it. */
export interface KeyFacts {
  bucket: string;
  key: string;
  /** The key's value; `null` if the key does not exist. */
  value: string | null;
  revision: number;
  revisions: number;
}

/** The facts that lessons read from the running experiment, or the last one. */
export type ExperimentNow =
  | { at: 'idle' }
  | {
      at: 'run';
      run: { runId: string; name: string; at: string; startedAt: number; verdict: { word: string } | null };
    };

/** What the canvas shows for the lesson's design. */
export interface Drawing {
  lines: readonly { from: string; to: string }[];
  critical: readonly string[];
}

/** The facts that lessons read from a design while it is being played. */
export interface PlayNow {
  designName: string;
  state: 'starting' | 'playing' | 'stopping' | 'ended';
  designId: string | null;
  services: readonly { name: string; knobs: { isRunning: boolean } }[];
  streams: readonly { name: string; leader: string | null }[];
  balance: readonly {
    readers: readonly string[];
    through: { kind: string };
    handled: number | null;
    waiting: number | null;
    lost: number | null;
  }[];
}

/**
 * Everything that Jetlab knows about the lab at one moment, from which a lesson reads the values for its conditions and
 * measurements. Times are milliseconds since the epoch.
 */
export interface Facts {
  now: number;
  /** When the step and the lesson began. */
  stepAt: number;
  lessonAt: number;
  lab: LabSnapshot | null;
  groups: readonly RaftGroup[];
  streams: readonly StreamSummary[];
  consumers: readonly ConsumerSummary[];
  copies: readonly RegionCopy[];
  /** The running change of the cluster's members, such as adding a node, or else the last one. */
  operation: MemberOperation | null;
  load: LoadStatus;
  injections: readonly Injection[];
  /** The events of the timeline since the lesson began, oldest first. */
  events: readonly TimelineEvent[];
  listening: readonly LiveSourceState[];
  /** The messages that the user has received from consumers, oldest first. */
  deliveries: readonly ManualDelivery[];
  answers: readonly ManualAnswer[];
  outcomes: readonly WriteResult[];
  /**
   * The runs of the Publish form that sent a message many times. With Core NATS, a message that the server has received
   * counts as acked.
   */
  publishRuns: readonly ManyPublishes[];
  buckets: readonly KvBucketSummary[];
  keys: readonly KeyFacts[];
  /** The sample programs, and the verdict on their messages by program name. */
  programs: readonly Program[];
  verdicts: ReadonlyMap<string, ProgramVerdict>;
  experiment: ExperimentNow;
  /** The names of the experiments that come with Jetlab, keyed by file name without `.yaml`. */
  experiments: ReadonlyMap<string, string>;
  /** `null` if the lesson's design does not exist or cannot be read. */
  drawing: Drawing | null;
  /** The state of the played design; `null` unless the lesson's design is being played. */
  play: PlayNow | null;
  /** The values measured so far. */
  values: ReadonlyMap<string, Value>;
}
