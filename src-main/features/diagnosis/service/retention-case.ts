import { isJetlabError } from '#basics/errors/errors.ts';
import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import { givenUp } from '#features/consumer/model/given-up.ts';
import { operationOf } from '#features/kv/service/kv-message.ts';
import { messageError } from '#features/message/model/errors.ts';
import { serverHeaders } from '#features/message/model/server-headers.ts';
import type { StoredMessage } from '#features/message/service/stored-message.ts';
import type { ConsumerDetail } from '#features/stream/model/consumer.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import { findConsumers } from '#features/stream/service/consumer-requests.ts';
import { deletedSequences } from '#features/stream/service/deleted-sequences.ts';
import { subjectCounts } from '#features/stream/service/read-stream.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { diagnosisError } from '../model/errors.ts';
import { describeLastRemoval, explainGone, explainUnreadable } from '../model/retention/explain-gone.ts';
import { explainRetention, type RetentionCase } from '../model/retention/explain-retention.ts';
import type { Reader } from '../model/retention/readers.ts';
import type { Retention } from '../model/retention/retention.ts';
import { recentChanges } from './changes/recent-changes.ts';
import { readRecord } from './consumer-record.ts';
import { readConsumers } from './read-consumers.ts';
import { readStored } from './read-stored.ts';
import { optional } from './servers.ts';
import type { Sources } from './sources.ts';
import { confirmUnreadable } from './unreadable.ts';

/** The maximum number of messages on one subject that Jetlab counts. */
const MAX_COUNTED = 64;

/**
 * Reads the facts that decide how long a message stays in its stream.
 *
 * @throws JetlabError `message-not-found`
 */
export async function retentionCase(
  { target, past }: Pick<Sources, 'target' | 'past'>,
  { stream, seq }: { stream: string; seq: number },
): Promise<RetentionCase> {
  const { account } = target.run;
  const context = { request: `the state of ${stream}`, stream };
  const [info, message] = await Promise.all([
    account.api.streamInfo(stream, context).then(streamDetail),
    readStored(account, stream, { seq }),
  ]);
  if (message === null) {
    const isUnreadable = (await confirmUnreadable(account, info, [seq])) !== null;
    const reason = isUnreadable ? explainUnreadable(info) : explainGone(info, seq, Date.now());
    const changes = await optional(recentChanges(past, { stream, detail: info }), null);
    const explanation = [reason, describeLastRemoval(info, changes ?? [], Date.now())].filter(Boolean).join(' ');
    throw messageError('message-not-found', { stream, seq, explanation });
  }
  const { config, state } = info;
  const { subject, time, headers } = message;
  const marker = markerHeader(stream, headers);
  const isSchedule = config.allow_msg_schedules === true && headers.some(([name]) => name === 'Nats-Schedule');
  const isOverwritten =
    isSchedule && (await readStored(account, stream, { seq: seq + 1, next_by_subj: subject })) !== null;
  return {
    config,
    state,
    message: { seq, subject, at: Date.parse(time), headers: serverHeaders(headers, null), marker, isOverwritten },
    older: olderThan(seq, state),
    onSubject: (config.max_msgs_per_subject ?? -1) > 0 ? await onSubject(account, stream, { seq, subject }) : null,
    ...(await readersOf(target, info, seq)),
    now: Date.now(),
  };
}

/**
 * Explains the retention of a message that Jetlab must not read, from the configuration and the state of its stream.
 *
 * @throws JetlabError `message-not-found`
 */
export async function unreadRetention(
  { target }: Pick<Sources, 'target'>,
  { stream, seq }: { stream: string; seq: number },
): Promise<Retention> {
  const { account } = target.run;
  const info = streamDetail(await account.api.streamInfo(stream, { request: `the state of ${stream}`, stream }));
  const { config, state } = info;
  const deleted = await listDeleted(account, info);
  if (seq < state.first_seq || seq > state.last_seq || deleted?.includes(seq))
    throw messageError('message-not-found', { stream, seq, explanation: explainGone(info, seq, Date.now()) });
  const [subject = ''] = state.subjects === 1 ? (await subjectCounts(account, stream, '>')).counts.keys() : [];
  const { readers, unanswered } = await readersOf(target, info, seq);
  const filtered = readers.filter(({ filters }) => subject === '' && filters.length > 0);
  const unmatched = filtered.map(({ name }) => `the filter of ${name} needs its subject`);
  const older = deleted ? seq - state.first_seq - deleted.filter((gap) => gap < seq).length : olderThan(seq, state);
  const doubts = [unanswered ?? [], unmatched, older === null ? 'it may be deleted already' : []].flat();
  const retention = explainRetention({
    config,
    state,
    message: { seq, subject, at: null, headers: {} },
    older,
    onSubject: null,
    readers: readers.filter((reader) => !filtered.includes(reader)),
    unanswered: doubts.join(', and ') || null,
    now: Date.now(),
  });
  const unknown = `${older === null ? 'whether it is still stored, and ' : ''}its ${subject === '' ? 'subject, ' : ''}time and headers`;
  const { message: reason } = diagnosisError('read-unsafe', { stream });
  return { ...retention, keeps: [...retention.keeps, `Not checked: ${unknown}. ${reason}`] };
}

/** The gaps of a stream; `null` if their list could be too large for a leaf node connection. */
async function listDeleted(account: AccountSession, { config, state }: StreamDetail): Promise<number[] | null> {
  if (state.deleted === 0) return [];
  const listBytes = state.deleted * `${state.last_seq},`.length;
  const maxPayload = account.pick(`the deleted sequences of ${config.name}`).info?.max_payload ?? 0;
  return listBytes > maxPayload / 2 ? null : deletedSequences(account, config.name);
}

/** The number of stored messages before a sequence; `null` if the stream has gaps, which can lie on either side. */
function olderThan(seq: number, state: StreamDetail['state']): number | null {
  return state.deleted === 0 || seq === state.first_seq ? seq - state.first_seq : null;
}

async function readersOf(
  target: Sources['target'],
  info: StreamDetail,
  seq: number,
): Promise<Pick<RetentionCase, 'readers' | 'unanswered'>> {
  const found = await consumersOf(target.run.account, info);
  if (found === null) return { readers: [], unanswered: 'the state of its consumers could not be read' };
  return {
    readers: await Promise.all(found.details.map((detail) => readerOf(target, detail, seq))),
    unanswered: found.missing.length === 0 ? null : `${found.missing.join(' and ')} did not answer`,
  };
}

/**
 * Returns the little that can be said about a message's retention if the login is not permitted to read the message or
 * the state of its stream.
 *
 * @throws JetlabError `message-not-found`
 */
export async function uncheckedRetention(
  { target }: Pick<Sources, 'target'>,
  { stream, seq }: { stream: string; seq: number },
  deniedRequest: string,
): Promise<Retention> {
  const { account } = target.run;
  const because = `was not checked, because this login may not publish to ${deniedRequest}.`;
  const notFound = (explanation: string) => messageError('message-not-found', { stream, seq, explanation });
  const unchecked = (subject: string, text: string): Retention => {
    return { stream, seq, subject, at: Date.now(), keeps: [text], ends: [], isUnchecked: true };
  };
  const [message, detail] = await Promise.all([
    readStored(account, stream, { seq }).catch(unlessDenied),
    account.api.streamInfo(stream, { request: `the state of ${stream}`, stream }).then(streamDetail, unlessDenied),
  ]);
  if (message === null) throw notFound(`The reason ${because}`);
  if (message !== undefined) return unchecked(message.subject, `It is stored. What keeps or ends it ${because}`);
  if (detail && (detail.state.messages === 0 || seq < detail.state.first_seq || seq > detail.state.last_seq))
    throw notFound(explainGone(detail, seq, Date.now()));
  return unchecked('', `Whether it is stored, and what keeps or ends it, ${because}`);
}

/** The header that makes a message a delete marker. Only the clients of a bucket give `KV-Operation` that meaning. */
function markerHeader(stream: string, headers: StoredMessage['headers']): string | undefined {
  const names = ['Nats-Marker-Reason', ...(stream.startsWith('KV_') ? ['KV-Operation'] : [])];
  return headers.find(([name, value]) => names.includes(name) && operationOf([[name, value]]) !== 'put')?.join(': ');
}

function unlessDenied(error: unknown): undefined {
  if (isJetlabError(error, 'not-permitted')) return undefined;
  throw error;
}

async function readerOf(target: Sources['target'], consumer: ConsumerDetail, seq: number): Promise<Reader> {
  const { stream, name, config, figures } = consumer;
  const advisories = target.watch.givenUp.of(consumerGroupId(stream, name), consumer.created);
  const counted = givenUp(config, figures, advisories);
  // Use the advisories if the counters show nothing, because the counters can forget a given-up message once later
  // messages are acked.
  const gone = counted.most === 0 && advisories > 0 ? { ...counted, most: null } : counted;
  const isOpen = figures.delivered.stream_seq >= seq && (figures.num_ack_pending > 0 || gone.most !== 0);
  const record = isOpen ? await readRecord(target, consumer) : null;
  return {
    name,
    filters: filtersOf(config),
    takesNoAcks: config.ack_policy === 'none',
    ackFloor: figures.ack_floor.stream_seq,
    delivered: figures.delivered.stream_seq,
    inFlight: figures.num_ack_pending,
    givenUp: gone,
    recorded: record?.held.some((held) => held.seq === seq)
      ? 'in-flight'
      : record?.givenUp.includes(seq)
        ? 'given-up'
        : null,
  };
}

async function onSubject(
  account: AccountSession,
  stream: string,
  { seq, subject }: { seq: number; subject: string },
): Promise<RetentionCase['onSubject']> {
  const messages = (await subjectCounts(account, stream, subject)).counts.get(subject) ?? 0;
  if (messages > MAX_COUNTED) return null;
  let older = 0;
  for (let next = 1; next < seq; older += 1) {
    const found = await readStored(account, stream, { seq: next, next_by_subj: subject });
    if (found === null || found.seq >= seq) break;
    next = found.seq + 1;
  }
  return { messages, older };
}

/** Reads the consumers of a stream, and the names of those that do not answer; `null` without a list. */
async function consumersOf(account: AccountSession, { config }: StreamDetail) {
  // With another retention, every consumer can keep the message, so wait for the server's whole list.
  const whole =
    (config.retention ?? 'limits') === 'limits' ? null : await findConsumers(account, config.name).catch(() => null);
  if (whole !== null) return { details: whole.infos.map(consumerDetail), missing: whole.missing };
  const listed = await readConsumers(account, config.name);
  if (listed === null) return null;
  return {
    details: listed.flatMap(({ detail }) => detail ?? []),
    missing: listed.flatMap(({ name, detail }) => (detail ? [] : name)),
  };
}
