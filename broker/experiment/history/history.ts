import type { FaultRecipe } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Deliveries } from './deliveries.ts';
import type { Operations } from './operations.ts';
import type { Stored } from './stored.ts';

/**
 * Everything that one run of an experiment recorded. The verdict is computed from this alone. Times are milliseconds
 * since `startedAt` on one monotonic clock, with fractions.
 */
export interface History {
  readonly runId: string;
  /** Milliseconds since the epoch. */
  readonly startedAt: number;
  readonly lengthMs: number;
  readonly stream: StreamUnderTest;
  readonly publishers: readonly PublisherInfo[];
  readonly subjects: readonly string[];
  readonly operations: Operations;
  /**
   * The contents of the stream, read from each node that should have a replica. The first entry is from the node that
   * was the leader when the experiment ended.
   */
  readonly replicas: readonly Replica[];
  readonly consumers: readonly ConsumerInfo[];
  readonly deliveries: Deliveries;
  readonly created: readonly CreatedSample[];
  readonly floors: readonly FloorSample[];
  readonly faults: readonly FaultRecord[];
  readonly assertions: readonly AssertionRecord[];
  /** Titles of the steps that did not finish because the run was stopped early. */
  readonly brokenOff: readonly string[];
  /** When every replica was up to date again after the last fault. `null` if Jetlab did not see that. */
  readonly wholeAgainAt: number | null;
  /** Periods in which the experiment's own process stalled: the machine slept, or was too busy. */
  readonly stalls: readonly { readonly at: number; readonly lengthMs: number }[];
  readonly limits: Limits;
}

export interface StreamUnderTest {
  readonly name: string;
  readonly replicas: number;
  readonly storage: 'file' | 'memory';
  readonly duplicateWindowMs: number;
}

export interface PublisherInfo {
  readonly name: string;
  /** `sync` waits for each ack before it publishes again. `async` has several messages in flight, up to its window. */
  readonly mode: 'sync' | 'async';
  /**
   * The longest time without an ack that is allowed for this publisher. With `null`, the experiment's general limit
   * applies.
   */
  readonly publishGapMs: number | null;
}

export interface Replica {
  readonly node: NodeName;
  /**
   * Whether Jetlab could read every message of this replica. After a `partial` reading, a message that was not found is
   * no proof of a loss.
   */
  readonly read: { readonly state: 'complete' } | { readonly state: 'partial'; readonly reason: string };
  /** What the node reported about its own data before the reading began. `null` if it did not answer. */
  readonly own: { readonly messages: number; readonly firstSequence: number; readonly lastSequence: number } | null;
  readonly stored: Stored;
}

export interface ConsumerInfo {
  readonly name: string;
  /** The consumer's max_deliver; -1 means no limit. */
  readonly maxDeliver: number;
}

/**
 * One reading of a creation time: that of the stream if `consumer` is null, else that of the consumer. `at` is when the
 * server reported it.
 */
export interface CreatedSample {
  readonly at: number;
  readonly consumer: string | null;
  readonly created: string;
}

export interface FloorSample {
  readonly at: number;
  readonly consumer: string;
  /** Every message up to this sequence of the stream has an ack. */
  readonly ackFloor: number;
}

interface FaultProof {
  readonly state: 'pending' | 'proved' | 'unproved';
  readonly evidence: string;
}

/** A fault of the lab or of a client. */
export interface FaultRecord {
  readonly id: string;
  readonly title: string;
  /** The fault as it was injected into the lab; `null` for a fault of a client. */
  readonly recipe: FaultRecipe | null;
  readonly resolved: readonly string[];
  readonly startedAt: number;
  /** `null` if the fault was still active when the run ended. */
  readonly endedAt: number | null;
  readonly proof: FaultProof;
  /** The proof of whether the lab recovered after the fault. `null` if there is nothing to recover from. */
  readonly healed: FaultProof | null;
}

export interface AssertionRecord {
  readonly at: number;
  readonly text: string;
  readonly holds: boolean;
  readonly evidence: string;
}

/** The time limits of the experiment. `null` means no limit. */
export interface Limits {
  /** The longest allowed time in which a publisher's messages wait and no ack comes. */
  readonly publishGapMs: number | null;
  /** The longest allowed time from the start of a fault until acks arrive again. */
  readonly recoveryMs: number | null;
  /** The longest allowed time from the end of the last fault until every replica is up to date. */
  readonly wholeAgainMs: number | null;
}
