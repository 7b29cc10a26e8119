import { z } from 'zod';
import { NodeName } from '#broker/cluster/lab/model/node.ts';

export const StreamSequence = z.number().int().positive();
/** Wildcards are allowed; `null` means all subjects. */
export const SubjectFilter = z.string().min(1).max(1_024).nullable();

/** A message as a row of the list, without its whole payload. */
export const MessageRow = z.object({
  seq: StreamSequence,
  subject: z.string(),
  /** RFC 3339 with nanoseconds. */
  time: z.string(),
  /** Bytes of the payload. */
  size: z.number(),
  headers: z.number().int(),
  headerBytes: z.number(),
  /** The first characters of the payload as one line; `null` if the payload is not text. */
  preview: z.string().nullable(),
  /**
   * For each column that the user has added, the value that its JSONPath selects in the payload; `null` if it selects
   * nothing.
   */
  columns: z.array(z.string().nullable()),
  /** Why the payload does not match the schema of its subject; missing if no mismatch is known. */
  misfit: z.string().optional(),
});
export type MessageRow = z.infer<typeof MessageRow>;

/** The server that answered. A replica can be behind the leader. */
export const ReadFrom = z.object({ node: NodeName.nullable(), by: z.enum(['replica', 'leader']) });
export type ReadFrom = z.infer<typeof ReadFrom>;

/**
 * A page with every matching message in the range `from <= seq <= to`, oldest first. A sequence that is missing from it
 * was deleted or does not match the filter.
 */
export const MessagePage = z.object({
  from: z.number().int(),
  to: z.number().int(),
  rows: z.array(MessageRow),
  readFrom: ReadFrom,
});
export type MessagePage = z.infer<typeof MessagePage>;

/** The position of a consumer in the stream. */
export const ConsumerPosition = z.object({
  consumer: z.string(),
  /** Last sequence delivered; 0 for none. */
  delivered: z.number(),
  /** Every message up to this sequence is acked. */
  ackFloor: z.number(),
  ackPending: z.number(),
});
export type ConsumerPosition = z.infer<typeof ConsumerPosition>;

export const StreamFacts = z.object({
  stream: z.string(),
  created: z.string(),
  /** The first sequence; 0 if the stream has never had a message. */
  first_seq: z.number(),
  last_seq: z.number(),
  messages: z.number(),
  /** The number of deleted messages between the first and the last sequence. */
  deleted: z.number(),
  subjects: z.number().nullable(),
  allowDirect: z.boolean(),
  /** The stream setting that forbids deleting single messages; `null` if they can be deleted. */
  keeps: z.enum(['sealed', 'deny_delete', 'mirror']).nullable(),
  leader: NodeName.nullable(),
  replicas: z.array(NodeName),
  /**
   * Whether the figures come from the stream's leader. Without a leader, they are the last known figures of a replica.
   */
  isLive: z.boolean(),
  positions: z.array(ConsumerPosition),
  /** The number of consumers that are missing from `positions`, because that list has a maximum length. */
  morePositions: z.number().int(),
});
export type StreamFacts = z.infer<typeof StreamFacts>;

/** One complete message, except for its payload, which `payload.decode` reads from the stream. */
export const MessageDetail = z.object({
  seq: StreamSequence,
  subject: z.string(),
  time: z.string(),
  size: z.number(),
  headerBytes: z.number(),
  headers: z.array(z.tuple([z.string(), z.string()])),
  readFrom: ReadFrom,
  /** Each replica with its last known sequence. `lastSeq` is `null` if the replica does not answer. */
  replicas: z.array(z.object({ node: NodeName, lastSeq: z.number().nullable(), isLeader: z.boolean() })),
});
export type MessageDetail = z.infer<typeof MessageDetail>;

/** A stored message with its headers and its payload. */
export const WholeMessage = MessageDetail.pick({ seq: true, subject: true, time: true, headers: true }).extend({
  payload: z.string().describe('Base64'),
});
export type WholeMessage = z.infer<typeof WholeMessage>;

/** The conditions of a search. A message must match all that are set. */
export const SearchQuery = z.object({
  filter: SubjectFilter,
  text: z.object({ value: z.string().min(1).max(1_000), isCaseSensitive: z.boolean() }).nullable(),
  /** A regular expression in RE2 syntax, whose matching time grows only linearly with the size of the payload. */
  regex: z.object({ pattern: z.string().min(1).max(1_000), isCaseSensitive: z.boolean() }).nullable(),
  /**
   * A JSONPath (RFC 9535) and the text or JSON that its value must equal. With `equals: null`, the path only has to
   * exist.
   */
  jsonPath: z.object({ path: z.string().min(1).max(500), equals: z.string().max(1_000).nullable() }).nullable(),
  /**
   * Matches a header by its name, regardless of case, and by text that its value contains. With an empty `contains`,
   * the header only has to exist.
   */
  header: z.object({ name: z.string().min(1).max(200), contains: z.string().max(1_000) }).nullable(),
  size: z.object({ min: z.number().min(0).nullable(), max: z.number().min(0).nullable() }).nullable(),
  /** Milliseconds since the epoch, both ends included. */
  time: z.object({ from: z.number().nullable(), to: z.number().nullable() }).nullable(),
});
export type SearchQuery = z.infer<typeof SearchQuery>;

const SearchHit = MessageRow.extend({ stream: z.string() });
export type SearchHit = z.infer<typeof SearchHit>;

export const SearchState = z.object({
  id: z.string(),
  /** `null` for a search of all streams and buckets. */
  stream: z.string().nullable(),
  /** The streams that a search of all could not read to their end, each as a sentence with the reason. */
  skipped: z.array(z.string()),
  /** What else limits the result, each as a sentence. */
  remarks: z.array(z.string()),
  query: SearchQuery,
  at: z.enum(['running', 'stopped', 'done', 'failed']),
  /** Why the search failed, as a sentence. */
  problem: z.string().nullable(),
  /** Exact number of checked messages. */
  scanned: z.number(),
  /** Number of messages to check, as known at the start. */
  total: z.number(),
  /** The next sequence to check. */
  nextSeq: z.number(),
  /** The exact number of matches. `rows` may hold only the first of them. */
  found: z.number(),
  rows: z.array(SearchHit),
  /** Messages whose payload could not be checked (not JSON, or larger than 4 MB). */
  unjudged: z.number(),
  perSecond: z.number(),
});
export type SearchState = z.infer<typeof SearchState>;
