import { checkSubject, hasWildcard, subjectsCollide } from '#basics/subject/subject.ts';
import { refuse, type PublishOutcome, type Refused } from '#features/message/model/publish-outcome.ts';
import {
  expectedSequence,
  isReadableSchedule,
  isTimeZone,
  ttlSeconds,
} from '#features/message/model/server-headers.ts';
import { duration } from '../format.ts';
import type { Taken } from './case.ts';

/** A message that has reached its stream and is about to be checked and stored. */
export interface Arrival {
  headers: Readonly<Record<string, string>>;
  /** Minor version of the server; `null` if it is not known. */
  minor: number | null;
  /** Bytes of the payload; `null` if unknown. */
  size: number | null;
  headerBytes: number;
  /** The subject after the stream's subject transform. */
  subject: string;
  stream: Taken;
  isInBatch: boolean;
}

/**
 * One of the server's checks on a published message. Returns the outcome that keeps the message from being stored, or
 * `null` if the message passes.
 */
export type Check = (
  arrival: Arrival,
) => Omit<Refused, 'stream'> | { at: 'duplicate'; seq: number } | Extract<PublishOutcome, { at: 'unknown' }> | null;

const unknown = (because: string) => ({ at: 'unknown', because }) as const;
const isSince = ({ minor }: Arrival, version: number) => minor === null || minor >= version;

export const increment: Check = ({ headers, stream: { config }, size }) => {
  const { 'Nats-Incr': value = '' } = headers;
  if (value === '') return null;
  if (!/^[+-]?\d+$/.test(value)) return refuse(10171);
  if (config.allow_msg_counter !== true) return refuse(10168);
  if ((size ?? 0) > 0) return refuse(10170);
  const isMixed = Object.entries(headers).some(([name, of]) => /^Nats-(Rollup|Expected-)/.test(name) && of !== '');
  return isMixed ? refuse(10171) : null;
};

export const noIncrement: Check = ({ headers, stream: { config } }) =>
  config.allow_msg_counter === true && (headers['Nats-Incr'] ?? '') === '' ? refuse(10169) : null;

export const brokenCounter: Check = ({ stream: { config, counter } }) => {
  if (config.allow_msg_counter !== true) return null;
  if (counter === null) return unknown('the last value of the counter could not be read');
  return counter.value === null ? refuse(10172) : null;
};

export const expectedStream: Check = ({ headers: { 'Nats-Expected-Stream': expected = '' }, stream }) =>
  expected === '' || expected === stream.config.name ? null : refuse(10060);

/**
 * The TTL check of a stream with one replica: refuses a valid `Nats-TTL` if the stream does not allow TTLs. The check
 * for replicated streams, `ttlOfReplicas`, also refuses an invalid value.
 */
export const ttlAllowed: Check = ({ headers, stream: { config } }) =>
  (ttlSeconds(headers['Nats-TTL']) ?? 0) !== 0 && config.allow_msg_ttl !== true ? refuse(10166) : null;

export const ttlReadable: Check = ({ headers }) => (ttlSeconds(headers['Nats-TTL']) === null ? refuse(10165) : null);

export const ttlOfReplicas: Check = (arrival) =>
  arrival.stream.config.allow_msg_ttl !== true && ttlSeconds(arrival.headers['Nats-TTL']) !== 0
    ? refuse(10166)
    : ttlReadable(arrival);

export const lastOfSubject: Check = (arrival) => {
  const { headers, stream } = arrival;
  const expected = expectedSequence(headers['Nats-Expected-Last-Subject-Sequence']);
  if (expected === null)
    return (headers['Nats-Expected-Last-Subject-Sequence-Subject'] ?? '') !== '' && isSince(arrival, 12)
      ? refuse(10193)
      : null;
  if (stream.lastExpected === null) return unknown('the last message on the subject could not be read');
  return expected === stream.lastExpected ? null : refuse(10071, stream.lastExpected);
};

export const lastOfStream: Check = ({ headers, stream: { state } }) => {
  const expected = expectedSequence(headers['Nats-Expected-Last-Sequence']);
  return expected === null || expected === state.last_seq ? null : refuse(10071, state.last_seq);
};

export const lastId: Check = ({ headers, stream, isInBatch }) => {
  const { 'Nats-Expected-Last-Msg-Id': expected = '' } = headers;
  if (expected === '') return null;
  if (isInBatch) return refuse(10177, 'Nats-Expected-Last-Msg-Id');
  if (stream.lastId === null) return unknown('the last message was deleted, and only the server remembers its id');
  return expected === stream.lastId ? null : refuse(10070, stream.lastId);
};

export const duplicate: Check = ({ headers, stream, isInBatch }) => {
  if ((headers['Nats-Msg-Id'] ?? '') === '') return null;
  if (stream.duplicate !== null) return isInBatch ? refuse(10201) : { at: 'duplicate', seq: stream.duplicate.seq };
  return stream.mayForgetId
    ? unknown(
        `a message that was deleted or not read may have had this id, and its id counts for the duplicate_window, ${duration(stream.config.duplicate_window)}`,
      )
    : null;
};

export const schedule: Check = (arrival) => {
  const { headers, stream, subject, minor } = arrival;
  const isAllowed = stream.config.allow_msg_schedules === true;
  const { 'Nats-Schedule-Time-Zone': zone, 'Nats-Schedule': pattern = '' } = headers;
  if (zone !== undefined && !isTimeZone(zone)) return refuse(isAllowed ? 10223 : 10188);
  if (!isReadableSchedule(headers, minor)) return refuse(isAllowed ? 10189 : 10188);
  if (pattern === '') return null;
  if (!isAllowed) return refuse(10188);
  const {
    'Nats-Schedule-TTL': ttl = '',
    'Nats-Schedule-Rollup': rollup = '',
    'Nats-Schedule-Target': target = '',
    'Nats-Schedule-Source': source = '',
    'Nats-Rollup': own = 'sub',
  } = headers;
  if (ttlSeconds(ttl) === null) return refuse(10191);
  if (rollup !== '' && rollup !== 'sub') return refuse(10192);
  if (ttl !== '' && stream.config.allow_msg_ttl !== true) return refuse(10166);
  const isOwn = (candidate: string) =>
    (stream.config.subjects ?? []).some((pattern) => subjectsCollide(pattern, candidate));
  if (!isLiteral(target) || target === subject) return refuse(10190);
  if (source !== '' && (source === target || source === subject || !isLiteral(source))) return refuse(10203);
  if (!isOwn(target)) return refuse(10190);
  if (source !== '' && !isOwn(source)) return refuse(10203);
  return own.toLowerCase() === 'sub' || own === '' ? null : refuse(10192);
};

/**
 * Checks the headers `Nats-Schedule-Next` and `Nats-Scheduler`. They are reserved for the server, except that a client
 * may use them to cancel a schedule.
 */
export const scheduler: Check = ({ headers, stream, subject }) => {
  const { 'Nats-Schedule-Next': next = '', 'Nats-Scheduler': of = '' } = headers;
  if (next === '') return of === '' ? null : refuse(10212);
  if (next !== 'purge' || !isLiteral(of) || of === subject) return refuse(10212);
  if (stream.config.allow_msg_schedules !== true) return refuse(10188);
  if (stream.scheduler === null) return unknown(`the last message on ${of} could not be read`);
  return stream.scheduler === 'other' ? refuse(10212) : null;
};

export const streamSource: Check = ({ headers }) =>
  (headers['Nats-Stream-Source'] ?? '') === '' ? null : refuse(10227);

export const rollup: Check = ({ headers, stream: { config } }) => {
  const value = headers['Nats-Rollup']?.toLowerCase() ?? '';
  if (value === '') return null;
  if (config.allow_rollup_hdrs !== true || config.deny_purge === true) return refuse(10111, 'rollup not permitted');
  return value === 'sub' || value === 'all' ? null : refuse(10111, `rollup value invalid: ${JSON.stringify(value)}`);
};

function isLiteral(subject: string): boolean {
  return checkSubject(subject).length === 0 && !hasWildcard(subject);
}
