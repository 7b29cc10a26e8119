import { refuse, type Stored } from '#features/message/model/publish-outcome.ts';
import type { PublishCase, Taken } from './case.ts';
import type { Arrival, Check } from './header-checks.ts';

/**
 * Returns the bytes that a message takes in the store. File and memory storage have different record formats
 * (`fileStoreMsgSize` and `memStoreMsgSize` in nats-server).
 */
export function storedBytes(
  { storage = 'file' }: Taken['config'],
  { subject, headerBytes, size }: { subject: number; headerBytes: number; size: number },
): number {
  const all = subject + headerBytes + size;
  return storage === 'memory' ? all + 16 : all + (headerBytes === 0 ? 30 : 34);
}

/**
 * Returns the bytes that the message needs in the store. If its size is unknown, returns the average size of the
 * stream's messages.
 */
export function neededBytes({ stream, subject, headerBytes, size }: Arrival): number {
  const { messages, bytes } = stream.state;
  if (size === null) return messages === 0 ? 0 : Math.ceil(bytes / messages);
  return storedBytes(stream.config, { subject: subject.length, headerBytes, size });
}

/** Adds the caveat that a smaller message would fit, if the predicted refusal assumes the average message size. */
function unlessSmaller(arrival: Arrival, left: number): { unless?: string[] } {
  const mayFit = arrival.size === null && neededBytes({ ...arrival, size: 0 }) <= left;
  return mayFit ? { unless: ['the message is smaller than the average of the stored ones'] } : {};
}

export const tooLarge: Check = ({ stream, headerBytes, size }) => overLimit(stream, headerBytes + (size ?? 0));

/** Checks the size limit against the payload that the server writes for a counter: {"val":"12"}. */
export const counterTooLarge: Check = (arrival) => {
  const value = countedTo(arrival);
  return value === null ? null : overLimit(arrival.stream, arrival.headerBytes + `{"val":"${value}"}`.length);
};

/**
 * Checks the size limit for a schedule message, including the rollup header that the server adds so that the message
 * replaces the previous schedule.
 */
export const scheduleTooLarge: Check = ({ stream, headers, headerBytes, size }) => {
  const { 'Nats-Schedule': pattern = '', 'Nats-Rollup': own = '' } = headers;
  return pattern === '' || own !== '' ? null : overLimit(stream, headerBytes + ROLLUP_LINE.length + (size ?? 0));
};

const ROLLUP_LINE = 'Nats-Rollup: sub\r\n';

function overLimit({ config: { max_msg_size: most = -1 } }: Taken, bytes: number): ReturnType<Check> {
  return most >= 0 && bytes > most ? refuse(10054) : null;
}

/** The value of a counter after the message; `null` if the message does not update a counter. */
export function countedTo({ headers, stream: { counter } }: Arrival): string | null {
  const { 'Nats-Incr': increment = '' } = headers;
  if (!counter || counter.value === null || !/^[+-]?\d+$/.test(increment)) return null;
  return String(BigInt(counter.value) + BigInt(increment.replace('+', '')));
}

export const headersTooLarge: Check = ({ headerBytes }) => (headerBytes > 65_535 ? refuse(10097) : null);

/** Checks the server's storage limit. The server compares its current usage with the limit, without the new message. */
export const serverFull: Check = ({ stream: { store } }) =>
  store !== null && store.most > 0 && store.used > store.most ? refuse(10023) : null;

export const accountFull =
  (account: PublishCase['account']): Check =>
  (arrival) => {
    const { config } = arrival.stream;
    const quota = account?.[config.storage ?? 'file'];
    if (!quota || quota.most === null) return null;
    const left = (quota.most - quota.used) / (config.num_replicas ?? 1);
    return neededBytes(arrival) > left ? { ...refuse(10002), ...unlessSmaller(arrival, left) } : null;
  };

const FULL = {
  messages: 'maximum messages exceeded',
  bytes: 'maximum bytes exceeded',
  subject: 'maximum messages per subject exceeded',
};

/**
 * Checks the limits of a stream with `discard: new`. If the new message would replace the oldest one on its subject, a
 * full stream with one replica can still accept it. A replicated stream cannot, because it checks its limits before it
 * deletes the old message.
 */
export const noCapacity: Check = (arrival) => {
  const { stream, minor, headers } = arrival;
  const { config, state, onSubject } = stream;
  if (config.discard !== 'new') return null;
  const { max_msgs: most = -1, max_bytes: bytes = -1, max_msgs_per_subject: each = -1 } = config;
  if (each > 0 && onSubject === null)
    return { at: 'unknown', because: 'how many messages are on the subject could not be read' };
  const isReplicated = (config.num_replicas ?? 1) > 1;
  const isSubjectFull = each > 0 && (onSubject?.messages ?? 0) >= each;
  const clearsSubject = (headers['Nats-Rollup'] ?? '') !== '' && (minor === null || minor >= 14);
  const subjectFull =
    isSubjectFull && config.discard_new_per_subject === true && !clearsSubject ? refuse(10077, FULL.subject) : null;
  if (subjectFull && !isReplicated) return subjectFull;
  const replaces = isSubjectFull && !isReplicated;
  if (most > 0 && state.messages >= most && !replaces) return refuse(10077, FULL.messages);
  const needed = neededBytes(arrival);
  if (bytes > 0 && state.bytes + needed > bytes && !(replaces && (onSubject?.oldestBytes ?? 0) >= needed))
    return { ...refuse(10077, FULL.bytes), ...unlessSmaller(arrival, bytes - state.bytes) };
  return subjectFull;
};

/**
 * Returns the limit or header that makes the stream delete older messages when it stores this one; `null` if the
 * figures show no such deletion.
 */
export function deletedBy(arrival: Arrival): Stored['deletes'] | null {
  const { stream, size } = arrival;
  const { config, state, onSubject } = stream;
  const { max_msgs: most = -1, max_bytes: bytes = -1, max_msgs_per_subject: each = -1 } = config;
  const header = rolledUpBy(arrival);
  if (header !== null) return header;
  if (each > 0 && onSubject !== null && onSubject.messages >= each) return 'max_msgs_per_subject';
  if (config.discard === 'new' || state.messages === 0) return null;
  if (most > 0 && state.messages >= most) return 'max_msgs';
  // If the message's size is unknown, assume an empty payload.
  return bytes > 0 && state.bytes + neededBytes({ ...arrival, size: size ?? 0 }) > bytes ? 'max_bytes' : null;
}

/** Names the header by which a message deletes older ones. It does so even if no consumer wants the message itself. */
export function rolledUpBy({ stream, headers }: Arrival): Stored['deletes'] | null {
  const isSubjectUsed = stream.hasSchedule === true || (stream.onSubject?.messages ?? 0) > 0;
  const rollup = headers['Nats-Rollup']?.toLowerCase();
  if ((rollup === 'all' && stream.state.messages > 0) || (rollup === 'sub' && isSubjectUsed)) return 'Nats-Rollup';
  // The server stores a schedule as a rollup of its subject.
  return headers['Nats-Schedule'] && isSubjectUsed ? 'Nats-Schedule' : null;
}
