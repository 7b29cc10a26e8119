import { isBucketStream } from '../nats/bucket-stream.ts';
import { fullBucketAdvice } from '../nats/full-bucket.ts';
import { isJetlabError, type JetlabError } from './errors.ts';
import { natsError } from './nats-errors.ts';
import { FIELD_LABELS, INVALID_CONFIG, PLACEMENT_ADVICE, SERVER_ADVICE } from './server-codes.ts';

/** The `error` object in a response of the JetStream API. */
export interface ServerError {
  /** Like an HTTP status. */
  code: number;
  /** The JetStream error code. It has five digits and, unlike the description, is stable (`server/errors.json`). */
  err_code: number;
  description: string;
}

/** Describes a request for the text of its error. `request` is a phrase such as "the creation of ORDERS". */
export interface RequestContext {
  request: string;
  stream?: string;
  consumer?: string;
  /** The Raft group of a stepdown request. */
  group?: string;
  /** For an error about overlapping subjects: the name of the other stream, if known. */
  other?: string | null;
  /** The configuration field that the error names if the client library refuses the request before sending it. */
  field?: string;
  /** How long Jetlab waited for the answer. */
  timeoutMs?: number;
  /** Whether the request only reads, and so changes nothing. */
  isRead?: boolean;
}

/**
 * Turns the error in a JetStream API response into a JetlabError. The numeric code and the server's own text are kept
 * in its details and cause. The codes are those of `server/errors.json` in nats-server 2.15.
 */
export function translateServerError(error: ServerError, context: RequestContext): JetlabError {
  const { err_code: serverCode, description } = error;
  const { request } = context;
  const stream = context.stream ?? 'the stream';
  const words = { cause: `${description} (${serverCode})` };
  if (context.group !== undefined && STEPDOWN_REFUSALS.has(serverCode)) {
    return natsError('stepdown-refused', { group: context.group, description, serverCode }, words);
  }
  switch (serverCode) {
    case 10058:
      return natsError('stream-exists', { stream, serverCode, description }, words);
    case 10059:
      return natsError(
        'stream-not-found',
        { stream: context.stream ?? 'of that name', serverCode, description },
        words,
      );
    case 10013:
    case 10148:
      return natsError(
        'consumer-exists',
        { consumer: context.consumer ?? 'the consumer', serverCode, description },
        words,
      );
    case 10014:
    case 10149:
      return natsError('consumer-not-found', { request, serverCode, description }, words);
    case 10065:
      return natsError('subject-overlap', { stream, other: context.other ?? null, serverCode, description }, words);
    case 10005: {
      const advice = PLACEMENT_ADVICE.filter(([reason]) => reason.test(description)).map(([, text]) => text);
      return natsError('no-suitable-peers', { stream, serverCode, description, advice }, words);
    }
    case 10008:
    case 10009:
      return natsError('jetstream-unavailable', { request, serverCode, description }, words);
  }
  if (EXHAUSTED.has(serverCode)) {
    const advice = exhaustedAdvice(error, stream);
    return natsError('resources-exhausted', { request, serverCode, description, ...(advice && { advice }) }, words);
  }
  const invalid = INVALID_CONFIG[serverCode];
  if (invalid !== undefined) {
    const reason = description.replace(/\.$/, '');
    const advice = invalid.advice === undefined ? {} : { advice: invalid.advice };
    const field = fieldOf(serverCode, description);
    return natsError('invalid-config', { field, reason, serverCode, ...advice }, words);
  }
  const advice = SERVER_ADVICE[serverCode];
  const details = { request, description, serverCode, httpCode: error.code, ...(advice ? { advice } : {}) };
  return natsError('server-refused', details, words);
}

/**
 * The error codes with which a stepdown is refused: no replica can become leader, there is no leader, or the server is
 * not the leader.
 */
const STEPDOWN_REFUSALS = new Set([10005, 10008, 10009]);
const TOO_LARGE_FOR_A_FILE =
  'A stream on disk stores messages below 32 MiB, also where max_payload is higher. Use an object store, or a stream in memory.';
const SERVER_FULL =
  'The server does not name the resource. If it refuses a message, its storage is used up, by streams of any account. Raise max_file_store or max_memory_store in its configuration, or free storage that other streams use. An audit with a login of the system account names the largest.';
/**
 * The error codes for a reached limit: of the account, of memory or storage, or of the number of consumers or streams.
 */
const EXHAUSTED = new Set([10002, 10023, 10026, 10027, 10028, 10047, 10077]);
/** The error codes that mean that the storage of the account or the server is used up or reserved. */
const NO_STORAGE = new Set([10002, 10028, 10047]);

/**
 * Returns specific advice for an error about a reached limit, or `null` if the error's general help applies. KV buckets
 * and object stores get their own advice, because the general help tells the user to delete something, which is bad
 * advice for their data.
 */
function exhaustedAdvice({ err_code: serverCode, description }: ServerError, stream: string): string | null {
  if (description === 'message too large') return TOO_LARGE_FOR_A_FILE;
  if (serverCode === 10023) return SERVER_FULL;
  if (!isBucketStream(stream)) return null;
  if (serverCode === 10077 && description.startsWith('maximum ')) return fullBucketAdvice(stream, null);
  return NO_STORAGE.has(serverCode)
    ? 'Raise the storage limit of the account or the server, or free storage that other streams use or reserve.'
    : null;
}

/**
 * Returns the configuration field that a server error is about. Nearly every error in a stream's configuration has the
 * code 10052, so this looks for known words in the description, the most specific first.
 */
function fieldOf(serverCode: number, description: string): string | null {
  const unknownField = /unknown field "([^"]+)"/.exec(description)?.[1];
  if (unknownField !== undefined) return unknownField;
  return INVALID_CONFIG[serverCode]?.field ?? FIELD_LABELS.find(([words]) => words.test(description))?.[1] ?? null;
}

/** The server's error code for "no message found" (server/errors.json). */
export const NO_MESSAGE = 10037;

/** The error code of the server; `null` if the error does not come from a server. */
export function serverCodeOf(error: unknown): number | null {
  if (!isJetlabError(error)) return null;
  const details: unknown = error.details;
  if (typeof details !== 'object' || details === null || !('serverCode' in details)) return null;
  return typeof details.serverCode === 'number' ? details.serverCode : null;
}
