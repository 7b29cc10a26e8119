import type { StreamActivity } from '#broker/observe/call/model/activity.ts';
import type { KeyCounts } from '#features/kv/model/key-counts.ts';
import type { PendingSchedule } from '#features/message/model/pending-schedule.ts';
import type { UnusedChunks } from '#features/object/model/unused-chunks.ts';
import type { CopyFacts } from '#features/stream/model/copy-facts.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { Background } from '../background.ts';
import type { StreamFlow } from '../balance/stream-balance.ts';
import type { ConsumerCase } from '../consumer/case.ts';
import type { Replica } from '../replicas.ts';
import type { StorageUse } from '../storage-full.ts';

/** A message of an origin that a stream has not copied, and whose `Nats-Msg-Id` it has stored with another message. */
export interface ReusedId {
  id: string;
  origin: string;
  /** The sequence of the message in its origin. */
  seq: number;
  /** The sequence of the other message in the stream. */
  storedAs: number;
  /** Whether the two have different subjects or payloads. */
  differs: boolean;
}

/** The facts about one stream that the diagnosis rules judge. The health checks' findings are added separately. */
export interface StreamCase {
  /** The asset's name in sentences: "ORDERS", or "The bucket settings". */
  who: string;
  /** The second sample of the stream. */
  stream: StreamDetail;
  flow: StreamFlow;
  background: Background;
  /** The kind of bucket; `null` if the stream is not a bucket. */
  bucket: 'kv' | 'object' | null;
  /** The key counts of a key-value bucket; `null` if not counted. */
  keyCounts: KeyCounts | null;
  /** The chunks of an object store that belong to no object; `null` if not counted. */
  unusedChunks: UnusedChunks | null;
  /** The counters of the consumers that answer, read before and after the second sample of the stream. */
  consumers: readonly ConsumerCase[];
  /** All facts about the few consumers that Jetlab has looked at closely, by name. */
  closer: ReadonlyMap<string, ConsumerCase>;
  /** What the lab's call log has seen. */
  calls?: StreamActivity | undefined;
  /**
   * The names of the stream's consumers that do not answer; `null` if the servers did not return the list of consumers.
   */
  silentConsumers: readonly string[] | null;
  /** The stored schedules, the number of subjects on which Jetlab has not looked for one, and why. */
  schedules: { schedules: readonly PendingSchedule[]; unread: number; problem?: string };
  /**
   * For a work queue or an interest stream: the subjects that no filter matches, with their message counts, largest
   * first; `null` if not counted.
   */
  orphans: readonly (readonly [subject: string, messages: number])[] | null;
  /** The stream's replicas, as Jetlab last saw them. */
  members: readonly Replica[];
  storage: StorageUse;
  copies: readonly CopyFacts[];
  /**
   * How many messages a stream with sources has ever stored; `null` if not read. It is read after `copies`, so it
   * includes every message up to the source positions in `copies`.
   */
  cameAfterCopies: number | null;
  /** Among the newest messages of its origins; `null` if these could not be read. */
  reusedIds: readonly ReusedId[] | null;
  /** The configurations of the streams that this stream mirrors or sources, as far as they could be read. */
  origins: ReadonlyMap<string, StreamDetail['config']>;
  /** The time of the diagnosis, in milliseconds since the epoch. */
  now: number;
}
