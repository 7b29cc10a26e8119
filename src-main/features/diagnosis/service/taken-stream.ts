import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { STREAM_OFFLINE } from '#basics/errors/server-codes.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import { consumersThatRemove } from '#features/message/service/read-schedules.ts';
import { subjectIn } from '#features/stream/model/stored-subject.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import { findConsumers } from '#features/stream/service/consumer-requests.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import { isStranded } from '#features/target/service/stranded.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { isTransient, retryDuringElection } from '#platform/nats/retry-during-election.ts';
import { namesOfCopying } from '../model/copied-by.ts';
import { timeOf } from '../model/format.ts';
import type { Taken } from '../model/publish/case.ts';
import { readLogged } from './logged-error.ts';
import { findId, lastIdIn } from './message-ids.ts';
import { copyingStreams } from './related-streams.ts';
import { ANSWER_MS, isCutOff, membersOf, optional, replicasOf } from './servers.ts';
import type { Sources } from './sources.ts';
import { storeOf } from './storage-use.ts';
import { counterOf, hasScheduleOn, lastExpectedOf, onSubjectOf, schedulerOf } from './subject-facts.ts';

/**
 * The minimum timeout for reading the stream, even if earlier requests have used up the deadline. A stream counts as
 * unresponsive only if it had time to respond.
 */
const MIN_ANSWER_MS = 500;

export type StreamSources = Pick<Sources, 'target' | 'streams' | 'log'> & { account: AccountSession };

/**
 * Reads the facts that decide whether a stream stores a message on the subject.
 *
 * @param options.account the account session that reaches the stream, which may be on an edge
 */
export async function takenBy(
  options: StreamSources,
  { name, subject, until }: { name: string; subject: string; until: number },
  headers: Record<string, string>,
): Promise<Taken> {
  const { account } = options;
  const timeoutMs = Math.max(MIN_ANSWER_MS, until - performance.now());
  const context = { request: `the state of ${name}`, stream: name, timeoutMs };
  const info = await account.api.streamInfo(name, context).catch((error: unknown) => {
    if (error instanceof JetlabError && isTransient(error)) return null;
    if (isJetlabError(error, 'server-refused') && error.details.serverCode === STREAM_OFFLINE) return null;
    throw error;
  });
  if (info === null) return silentStream(options, name, await listedInfo(options, name, subject));
  const { state, config, cluster } = streamDetail(info);
  // An answer does not prove that the stream has a leader: without one, a follower answers.
  const isLeaderless = cluster.leader === null && cluster.replicas.length > 0;
  if (isLeaderless || isCutOff(options.target, streamGroupId(name), cluster.leader))
    return silentStream(options, name, isLeaderless ? info : null);
  const { description: _, metadata: __, ...own } = config;
  const asked = { account, config, state, subject: subjectIn(config, subject).subject, headers };
  const { 'Nats-Msg-Id': id = '', 'Nats-Expected-Last-Msg-Id': lastId = '' } = headers;
  let deniedRequest: string | undefined;
  const noteDenial = (error: unknown): null => {
    if (isJetlabError(error, 'not-permitted')) deniedRequest = error.details.subject;
    return null;
  };
  // Retry each read, because right after an election some servers do not know the leader yet.
  const read = <T>(ask: () => Promise<T>) =>
    optional(retryDuringElection(AbortSignal.timeout(ANSWER_MS), ask).catch(noteDenial), null);
  const [store, onSubject, lastExpected, interest, ids, last, scheduler, counter, hasSchedule, removingConsumers] =
    await Promise.all([
      storeOf(options, cluster.leader, config.storage ?? 'file'),
      read(() => onSubjectOf(asked)),
      read(() => lastExpectedOf(asked)),
      config.retention === 'interest' ? read(() => interestIn(account, name, asked.subject)) : null,
      id === '' ? { duplicate: null, mayForgetId: false } : read(() => findId(account, asked, id)),
      lastId === '' ? null : read(() => lastIdIn(account, asked)),
      read(() => schedulerOf(asked)),
      read(() => counterOf(asked)),
      read(() => hasScheduleOn(asked)),
      headers['Nats-Schedule'] ? read(() => consumersThatRemove(account, config)) : null,
    ]);
  const workers =
    config.retention === 'workqueue' ? await optional(interestIn(account, name, asked.subject), null) : null;
  const copying = interest?.isWanted === false ? await optional(copyingStreams(account, name), null) : undefined;
  const copiedBy = copying && namesOfCopying(copying, asked.subject);
  return {
    config: own,
    state,
    lastAt: timeOf(state.last_ts),
    replicas: replicasOf(options.target, info),
    isUp: true,
    store,
    onSubject,
    lastExpected,
    isWanted: null,
    ...interest,
    loggedError: (await readLogged(options, streamDetail(info)))?.loggedError ?? undefined,
    ...(workers?.isWanted === false && { hasNoWorker: true }),
    ...(copiedBy !== undefined && { copiedBy }),
    // The hidden consumer of a mirror or source may want the message.
    ...(copiedBy?.length ? { isWanted: null } : {}),
    ...(deniedRequest !== undefined && { deniedRequest }),
    lastId: last,
    scheduler,
    counter,
    hasSchedule,
    removingConsumers,
    ...(ids ?? { duplicate: null, mayForgetId: true }),
  };
}

/**
 * Returns the entry of a leaderless stream from the JetStream API's stream list. That entry names the stream's servers
 * once they are known to be offline. Returns `null` if Jetlab already knows the stream's members.
 */
async function listedInfo({ target, account }: StreamSources, name: string, subject: string): Promise<unknown> {
  if (membersOf(target, streamGroupId(name)).length > 0) return null;
  const page = await optional(
    account.api.listStreams({ request: 'the streams', timeoutMs: ANSWER_MS }, { subject }),
    null,
  );
  const [info = null] = page?.streams ?? [];
  return info !== null && streamDetail(info).cluster.leader === null ? info : null;
}

/**
 * Returns the facts that are known about a stream whose leader does not answer.
 *
 * @param info the stream info from a server that is not the leader. Its lags and times of contact are not reliable,
 *   because only a leader tracks them
 */
function silentStream({ target, streams }: StreamSources, name: string, info: unknown): Taken {
  const members = membersOf(target, streamGroupId(name));
  const reported = replicasOf(target, info).map((replica) => ({ ...replica, lag: 0, silentMs: 0 }));
  const known = streams().find((item) => item.name === name);
  const { messages = 0, bytes = 0, last_seq = 0, consumers = 0, num_replicas = 1, subjects = [] } = known ?? {};
  return {
    config: { name, num_replicas, subjects },
    state: { messages, bytes, last_seq, consumers },
    lastAt: null,
    replicas: reported.length === 0 || members.some(({ isDown }) => isDown) ? members : reported,
    isUp: false,
    ...(isStranded(target, name) && { isStranded: true }),
    store: null,
    onSubject: null,
    lastExpected: null,
    isWanted: null,
    duplicate: null,
    mayForgetId: false,
    lastId: null,
    scheduler: null,
    counter: null,
    hasSchedule: null,
    removingConsumers: null,
  };
}

/**
 * Reads the names of the stream's consumers, and whether any consumer's filter matches the subject (`isWanted`).
 * `isWanted` is `null` if no filter matches but some consumers did not answer.
 */
async function interestIn(account: AccountSession, stream: string, subject: string) {
  const { infos, missing } = await findConsumers(account, stream);
  const consumers = infos.map(consumerDetail);
  const isWanted = consumers.some(({ config }) => {
    const filters = filtersOf(config);
    return filters.length === 0 || filters.some((filter) => subjectMatches(subject, filter));
  });
  return {
    isWanted: isWanted || (missing.length === 0 ? false : null),
    consumerNames: consumers.map(({ name }) => name),
  };
}
