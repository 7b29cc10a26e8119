import { setTimeout as delay } from 'node:timers/promises';
import { isJetlabError } from '#basics/errors/errors.ts';
import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { ConsumerDetail } from '#features/stream/model/consumer.ts';
import { requireAssetName } from '#features/stream/service/require-up.ts';
import { domainIn } from '#platform/nats/jetstream-domain.ts';
import { hasChanged, withOriginStart } from '../model/balance/stream-balance.ts';
import { isCopyBehind, type ConsumerCase } from '../model/consumer/case.ts';
import type { CountersCase } from '../model/consumer/counters-only.ts';
import { mayAck } from '../model/for-login.ts';
import { timeOf } from '../model/format.ts';
import { remarksIn } from '../model/server-remarks.ts';
import type { SilentCase } from '../model/silence.ts';
import { factsDelayMs, SETTLE_MS, WATCH_MS } from '../model/watch-time.ts';
import { namedPulls } from './clients.ts';
import { heldMessages, storedGivenUp } from './consumer-record.ts';
import { hasStartedOver, sampleConsumer, sampleSettled, type Key, type Sample } from './consumer-sample.ts';
import { readSurroundings, type SourcesOfConsumer } from './consumer-surroundings.ts';
import { permissionsOf } from './fit-to-login.ts';
import { hearTerminations } from './hear-terminations.ts';
import { isOutsideOf, listen, type Observed } from './listen.ts';
import { nextOf, oldestOf } from './matching-messages.ts';
import { notRunning } from './not-running.ts';
import { lifetimeOf, readCalls } from './read-calls.ts';
import type { ListedConsumer } from './read-consumers.ts';
import { ALL_MS, optional, replicasOf } from './servers.ts';
import { notRunningCase, silentCase } from './silent-case.ts';
import type { Sources } from './sources.ts';
import { flowOf, readAgain, sampleStream } from './stream-flow.ts';
import { watchFiltered } from './watch-filtered.ts';

/**
 * The longest time after the first sample that the diagnosis waits for the next pull request of a recently active
 * client.
 */
const LONGER_MS = 1_700;
const RECENT_MS = 60_000;

/**
 * Samples a consumer twice, and reads its stream and its clients in between.
 *
 * It never sends a pull request. Even one that the server refuses moves a due redelivery to the end of the queue, and
 * with `ack_policy: all` the ack of the next message then loses it.
 */
export async function consumerCase(
  options: Sources,
  { stream, consumer, watchMs = WATCH_MS }: Key & { watchMs?: number | undefined },
): Promise<ConsumerCase | CountersCase | SilentCase> {
  const key = { stream, consumer };
  requireAssetName('stream', key.stream);
  requireAssetName('consumer', key.consumer);
  try {
    return await caseOf(options, key, watchMs);
  } catch (error) {
    if (isJetlabError(error, 'not-permitted') && error.details.subject.includes('.STREAM.INFO.'))
      return countersCase(options, key, watchMs, error.details.subject);
    const { apiPrefix } = options.target.run.account.endpoint;
    // Another account can export the API of a consumer without that of its stream.
    if (apiPrefix !== null && isJetlabError(error, 'no-leader')) {
      const counters = await countersCase(options, key, watchMs, `${apiPrefix}.STREAM.INFO.${stream}`).catch(
        () => null,
      );
      if (counters !== null) return { ...counters, isUnanswered: true };
    }
    return silentCase(options, key, error);
  }
}

async function countersCase(options: Sources, key: Key, watchMs: number, deniedRequest: string): Promise<CountersCase> {
  const first = await sampleConsumer(options, key, ALL_MS);
  await delay(watchMs);
  const second = await sampleConsumer(options, key);
  const { description: _, metadata: __, ...config } = second.detail.config;
  return {
    kind: 'counters',
    ...key,
    config,
    first: first.detail.figures,
    second: second.detail.figures,
    apartMs: second.at - first.at,
    now: timeOf(String(second.info['ts'])) ?? Date.now(),
    deniedRequest,
  };
}

/**
 * Like `consumerCase`, for the diagnosis of its stream, which reads the facts about the stream itself. `null` if the
 * consumer does not answer.
 *
 * @param consumers all consumers of the stream
 */
export async function consumerInStream(
  options: Sources,
  key: Key,
  watchMs: number,
  consumers: ListedConsumer[],
): Promise<ConsumerCase | null> {
  try {
    const found = await caseOf({ ...options, consumers }, key, watchMs);
    return found.kind === 'consumer' ? found : null;
  } catch (error) {
    if (isJetlabError(error)) return null;
    throw error;
  }
}

async function caseOf(
  options: SourcesOfConsumer,
  key: Key,
  watchMs: number,
  isRetry = false,
): Promise<ConsumerCase | SilentCase> {
  const { account } = options.target.run;
  const first = await sampleSettled(options, key, ALL_MS);
  if ((await notRunning(account, [first.detail])).length > 0) return notRunningCase(key);
  const connection = account.pick('requests for messages');
  // An ack subject has no domain, so with edges the acks can be those of another consumer with the same names.
  const withAcks = options.isOwn && domainIn(connection.info) === '';
  const observed = listen(connection, account.endpoint.apiPrefix, key, withAcks);
  using terminations = hearTerminations(options, key.stream, key.consumer);
  const ending = new AbortController();
  try {
    const readFacts = async () => readSurroundings(options, (await sampleConsumer(options, key)).detail);
    const starting = sampleStream(account, key.stream);
    const [atStart, watched, early] = await Promise.all([
      starting,
      starting.then(({ detail }) => watchFiltered(options, detail, first.detail, watchMs)),
      delay(factsDelayMs(watchMs), undefined, { signal: ending.signal }).then(readFacts),
      waitFor(first, observed, watchMs),
    ]);
    // If a quiet stream has changed since, these facts would contradict the balance.
    const isStale =
      !hasChanged(flowOf(atStart, early.stream)) &&
      hasChanged(flowOf(early.stream, await sampleStream(account, key.stream)));
    const [{ stream, origins, ...around }] = isStale ? await Promise.all([readFacts(), delay(SETTLE_MS)]) : [early];
    const startedOverAt = around.background.changes?.find(({ kind }) => kind === 'reset')?.at ?? 0;
    const calls = await readCalls(options.target, {
      ...lifetimeOf(key.stream, stream.detail.created),
      subjects: filtersOf(first.detail.config),
      consumers: [{ name: key.consumer, createdAt: Math.max(timeOf(first.detail.created) ?? 0, startedOverAt) }],
    });
    // Stop counting before the sample, so that it includes every delivery whose answer was heard.
    const [naks, { acks, inProgress }] = [[...observed.naks], observed];
    const repeatsHeard = observed.repeats.size;
    const second = await sampleSettled(options, key);
    if (!isRetry && hasStartedOver(first.detail, second.detail))
      return await caseOf(options, key, Math.min(watchMs, WATCH_MS), true);
    const { figures, config, cluster } = second.detail;
    const isBehindPrefix = isOutsideOf(connection, account.endpoint.apiPrefix);
    const theirs = observed.pulls?.length === 0 && isBehindPrefix ? null : observed.pulls && [...observed.pulls];
    const isUncounted = mayBeUncounted(second.detail, around.of);
    const [pulls, held, next, later, givenUpSeqs, permissions] = await Promise.all([
      theirs && namedPulls(options.target, theirs),
      options.isOwn || figures.num_ack_pending === 0 ? heldMessages(options.target, second.detail) : null,
      isUncounted || figures.num_pending > 0 ? optional(nextOf(options, second.detail), undefined) : undefined,
      readAgain(account, atStart, second.detail),
      options.isOwn ? optional(storedGivenUp(options.target, second.detail), []) : [],
      !options.isOwn && figures.num_ack_pending + figures.num_redelivered > 0 ? permissionsOf(options.target) : null,
    ]);
    const { description: _, metadata: __, ...own } = config;
    return {
      kind: 'consumer',
      ...key,
      config: own,
      created: timeOf(second.detail.created),
      first: first.detail.figures,
      second: figures,
      apartMs: second.at - first.at,
      now: timeOf(String(second.info['ts'])) ?? Date.now(),
      leader: cluster.leader,
      replicas: replicasOf(options.target, second.info),
      ...around,
      ...later,
      ...(later.flow && { flow: withOriginStart(later.flow, origins) }),
      background: {
        ...around.background,
        ...terminations.facts(),
        remarks: [...stream.remarks, ...remarksIn(second.info)],
      },
      ...(calls && { calls }),
      givenUp: options.target.watch.givenUp.of(consumerGroupId(key.stream, key.consumer), second.detail.created),
      ...(givenUpSeqs.length > 0 && { givenUpSeqs }),
      lost: options.losses.of(key.stream, key.consumer),
      pulls,
      ...(isBehindPrefix && { isBehindPrefix }),
      ...(theirs?.[0] && { askedForMs: second.at - theirs[0].at }),
      held,
      next: next ?? null,
      oldest: await optional(oldestOf(options, second.detail, held), null),
      isOffered: isUncounted && next === null ? false : null,
      ...(isRetry && { hasStartedOver: true }),
      naks,
      ...(observed.areNaksDenied && { areNaksDenied: true }),
      acks,
      ...(permissions && !mayAck(permissions, key) && { areAcksDenied: true }),
      ...(inProgress > 0 && { inProgress }),
      ...(repeatsHeard > 0 && { repeatsHeard }),
      ...(watched && { watched }),
      limits: options.target.run.limits,
      serverVersion: connection.info?.version,
    };
  } finally {
    observed.stop();
    ending.abort();
  }
}

/**
 * Waits `watchMs` before the second sample. If messages are pending and a client was recently active, also waits until
 * a pull request has been observed, but only until `LONGER_MS` after the first sample.
 */
async function waitFor({ detail, at }: Sample, observed: Observed, watchMs: number): Promise<void> {
  await delay(watchMs);
  const { num_pending: pending, num_waiting: waiting, delivered } = detail.figures;
  const isRecent = Date.now() - (timeOf(delivered.last_active) ?? 0) < RECENT_MS;
  if (pending === 0 || waiting > 0 || !isRecent) return;
  while (observed.pulls?.length === 0 && performance.now() - at < LONGER_MS) await delay(50);
}

/**
 * Whether a consumer without a filter has `num_pending` 0, although it has not reached the end of its stream. The
 * remaining messages may be deleted or already skipped. Or the server may fail to count them, after an update that
 * removed the filter. A consumer whose leader has a lagging replica of the stream is excluded, because the lag explains
 * the count.
 */
function mayBeUncounted({ config, figures, cluster }: ConsumerDetail, context: ConsumerCase['of']): boolean {
  const { num_pending: pending, num_ack_pending: held, delivered, paused } = figures;
  const isPaced = config.replay_policy === 'original' || (config.rate_limit_bps ?? 0) > 0;
  const isQuiet = !paused && pending === 0 && held === 0 && !isPaced;
  const isBefore = context.last_seq > delivered.stream_seq && !isCopyBehind(context, cluster.leader);
  return isQuiet && isBefore && filtersOf(config).length === 0;
}
