import { z } from 'zod';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { LabLimits } from '#broker/cluster/limits/model/limits.ts';
import { StreamActivity } from '#broker/observe/call/model/activity.ts';
import { KeyCounts } from '#features/kv/model/key-counts.ts';
import type { PublishOutcome } from '#features/message/model/publish-outcome.ts';
import { Denial } from '../clients.ts';
import { LoggedError } from '../logged-error.ts';
import { Replica } from '../replicas.ts';
import { UndoSnapshot } from '../undo-snapshot.ts';

/** A stream that captures the subject. */
const TakenStream = z.object({
  config: StreamConfig,
  state: z.object({ messages: z.number(), bytes: z.number(), last_seq: z.number(), consumers: z.number() }),
  /** When the last message was stored. */
  lastAt: z.number().nullable(),
  replicas: z.array(Replica),
  isUp: z.boolean(),
  /** The storage use of the leader's server for all streams, in bytes; `null` if it is not reported. */
  store: z.object({ node: z.string(), used: z.number(), most: z.number() }).nullable(),
  /**
   * The number of messages on the subject under which the new message would be stored, and the stored size of the
   * oldest of them; `null` if not looked up.
   */
  onSubject: z.object({ messages: z.number(), oldestBytes: z.number().default(0) }).nullable(),
  /**
   * The current last sequence on the subject, to compare with `Nats-Expected-Last-Subject-Sequence`; `null` if not
   * looked up.
   */
  lastExpected: z.number().nullable().default(null),
  /** Whether a consumer's filter matches the subject; `null` if that does not matter. */
  isWanted: z.boolean().nullable(),
  /** Set for a work queue if all its consumers have answered, and none takes the subject. */
  hasNoWorker: z.literal(true).optional(),
  loggedError: LoggedError.optional(),
  /** The names of the consumers of an interest stream; missing if not looked up. */
  consumerNames: z.array(z.string()).optional(),
  /** If no listed consumer wants the message: the streams that copy its subject; `null` if they are not known. */
  copiedBy: z.array(z.string()).nullable().optional(),
  /** The subject of a request about the stream that the login is not permitted to send. */
  deniedRequest: z.string().optional(),
  /** The stored message with the same `Nats-Msg-Id`; `null` if none was found among the newest messages. */
  duplicate: z.object({ seq: z.number(), at: z.number() }).nullable(),
  /**
   * Whether the search for the `Nats-Msg-Id` may have missed a duplicate, because some messages were deleted or not
   * read. The server still remembers the ids of deleted messages.
   */
  mayForgetId: z.boolean().default(false),
  /** The id of the last message, empty if it has none; `null` if it could not be read. */
  lastId: z.string().nullable(),
  /**
   * For a message that cancels a schedule: what is stored on the subject that its `Nats-Scheduler` header names; `null`
   * if not looked up.
   */
  scheduler: z.enum(['schedule', 'other', 'nothing']).nullable().default(null),
  /** Whether the subject has a schedule that has not ended; `null` if not looked up. */
  hasSchedule: z.boolean().nullable().default(null),
  /**
   * If the published message is a schedule: the consumers whose acks remove messages from the stream; `null` if not
   * looked up.
   */
  removingConsumers: z
    .array(z.object({ name: z.string(), filters: z.array(z.string()).readonly() }))
    .nullable()
    .default(null),
  /** The counter on the subject; `null` if not looked up. `value` is `null` if the last message is not a counter. */
  counter: z.object({ value: z.string().nullable() }).nullable().default(null),
  /** Set if the stream's last replica was on a removed node. */
  isStranded: z.literal(true).optional(),
  /** The key counts of a key-value bucket that has no space for the message; missing if not counted. */
  keyCounts: KeyCounts.optional(),
});
export type Taken = z.infer<typeof TakenStream>;

/** The facts from which the diagnosis rules predict what happens to a published message. */
export const PublishCase = z.object({
  kind: z.literal('publish'),
  /** The titles of the lab's active faults that cut nodes or clients off; missing if there is none. */
  cutOffBy: z.array(z.string()).optional(),
  /** The subject as the publisher sends it, before any mapping. */
  subject: z.string(),
  /** The destinations to which the account's mappings send the message; `null` if Jetlab does not know the mappings. */
  mapped: z
    .array(z.object({ subject: z.string().nullable(), share: z.number(), stream: z.string().nullable() }))
    .nullable(),
  /** Size of the payload in bytes; `null` if it is not known. */
  size: z.number().nullable(),
  /** The message's headers that this server version acts on (see server-headers.ts). */
  headers: z.record(z.string(), z.string()),
  /** The names of its `Nats-` headers for which the forecast has no rule; missing if there is none. */
  unknownHeaders: z.array(z.string()).optional(),
  /** The size of all headers on the wire, in bytes. */
  headerBytes: z.number().default(0),
  /** Minor version of the server; `null` if it is not known. */
  minor: z.number().nullable().default(null),
  now: z.number(),
  /** The server's `max_payload`; `null` if it is not reported. */
  maxPayload: z.number().nullable(),
  /** Set if the stream can be behind a leaf node connection, whose limits and permissions are unknown. */
  isRelayed: z.literal(true).optional(),
  /** The number of clients that subscribe to the subject; `null` if Jetlab cannot see them. */
  receivers: z.number().nullable(),
  /** For a subject that no stream captures: the streams whose subjects differ from it by a typo. */
  nearest: z.array(z.object({ stream: z.string(), subject: z.string() })),
  /**
   * For a subject that no stream captures: whether the name that Jetlab would propose for a new stream is already in
   * use.
   */
  isNameTaken: z.boolean().optional(),
  /**
   * For a subject that no stream captures: a stream that has stored it, or whose consumer has a filter for it. `subject`
   * is what the stream lacks among its subjects.
   */
  meant: z
    .object({ config: StreamConfig, subject: z.string(), consumer: z.string().nullable(), hasStored: z.boolean() })
    .optional(),
  /** What the lab's call log has seen of publishes on the subject, and of the stream that takes or is meant for it. */
  calls: StreamActivity.optional(),
  /** For a subject that no stream captures: the snapshot of a stream that captured it until Jetlab deleted it. */
  deleted: UndoSnapshot.extend({ stream: z.string() }).optional(),
  /**
   * Set if the subject, or the stream in `Nats-Expected-Stream`, is the name of a mirror. `origin` is the stream that
   * it mirrors.
   */
  mirror: z.object({ name: z.string(), origin: z.string() }).nullable(),
  denied: z.array(Denial).nullable(),
  /**
   * Set if the login used for the diagnosis is not permitted to publish to the subject. The publisher can have another
   * login.
   */
  isDeniedToLogin: z.literal(true).optional(),
  /** Limits of the account in bytes; `null` if they are not known. */
  account: z
    .object({
      file: z.object({ used: z.number(), most: z.number().nullable() }),
      memory: z.object({ used: z.number(), most: z.number().nullable() }),
    })
    .nullable(),
  /** The limits that the user has set in the lab. */
  limits: LabLimits.optional(),
  /** Set if the login is not permitted to send the request that finds or reads the stream. `stream` is then `null`. */
  unread: z.object({ request: z.string(), stream: z.string().nullable() }).optional(),
  /** The error, if the servers did not say which stream captures the subject. `stream` is then `null`. */
  unanswered: z.string().optional(),
  /** The stream that captures the subject; `null` if there is none. */
  stream: TakenStream.nullable(),
  /**
   * The streams on edge sites that also capture the subject. The message reaches them through a leaf node connection.
   */
  edges: z.array(z.object({ edge: z.string(), stream: TakenStream })).default([]),
});
export type PublishCase = z.infer<typeof PublishCase>;

/** A `PublishCase` in which a stream captures the subject, together with the predicted outcome of the publish. */
export type TakenCase = PublishCase & { stream: Taken; outcome: PublishOutcome };
