import { setTimeout as delay } from 'node:timers/promises';
import { isJetlabError } from '#basics/errors/errors.ts';
import { bucketKindOf } from '#basics/nats/bucket-stream.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { consumerGroupId, streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import { countKeysOfStream } from '#features/kv/service/count-keys.ts';
import { countUnusedChunks } from '#features/object/service/leftovers.ts';
import type { ConsumerDetail } from '#features/stream/model/consumer.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { readStream, subjectCounts } from '#features/stream/service/read-stream.ts';
import type { Target } from '#features/target/service/target.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { countSequences, hasChanged, startOf, withOriginStart } from '../model/balance/stream-balance.ts';
import { caseOfCounters } from '../model/consumer/from-counters.ts';
import { namesOfCopying } from '../model/copied-by.ts';
import { timeOf } from '../model/format.ts';
import { isAway, type Replica } from '../model/replicas.ts';
import type { StreamCase } from '../model/stream/stream-case.ts';
import { readBackground } from './background.ts';
import { consumerInStream } from './consumer-case.ts';
import { hasStartedOver } from './consumer-sample.ts';
import { copyFacts } from './copy-facts.ts';
import { hearTerminations } from './hear-terminations.ts';
import { lifetimeOf, readCalls } from './read-calls.ts';
import { readConsumers, type ListedConsumer } from './read-consumers.ts';
import { readSchedules } from './read-stored.ts';
import { findReusedIds } from './reused-ids.ts';
import { membersOf, optional, replicasOf, withLeader } from './servers.ts';
import type { Sources } from './sources.ts';
import { readStorageUse } from './storage-use.ts';
import { flowOf, originsOf, sampleStream } from './stream-flow.ts';

const MAX_SUBJECTS = 100_000;
/** The maximum number of consumers that are read as for a diagnosis of their own. */
const MAX_CLOSER = 10;

/** Takes two samples of a stream and its consumers, and then reads its `Background`. */
export async function readStreamCase(
  sources: Sources,
  name: string,
  watchMs: number,
): Promise<Omit<StreamCase, 'who' | 'bucket'>> {
  const { run } = sources.target;
  const sample = () => sampleStream(run.account, name);
  const first = await sample();
  const { config } = first.detail;
  using terminations = hearTerminations(sources, name);
  const serverVersion = run.account.pick('the version of the server').info?.version;
  const firstReading = readConsumers(run.account, name).then((all) => all ?? []);
  const watching = firstReading.then((all) => lookCloser(sources, name, all, watchMs));
  const sampling = Promise.all([watching, delay(watchMs)]).then(sample);
  const denial: { deniedConsumers?: string } = {};
  const reading = sampling.then(() =>
    readConsumers(run.account, name, (subject) => (denial.deniedConsumers = subject)),
  );
  const [second, listed, background, origins, counts, schedules] = await Promise.all([
    sampling,
    reading,
    sampling.then(({ detail }) => readBackground(sources, { stream: detail }, reading)),
    optional(originsOf(run.account, config), new Map<string, StreamDetail['config']>()),
    countEntries(run.account, first.detail),
    sampling
      .then(({ detail }) => readSchedules(run.account, detail.config))
      .catch((error: unknown) => {
        if (!isJetlabError(error)) throw error;
        return { schedules: [], unread: first.detail.state.subjects, problem: error.message };
      }),
  ]);
  const details = (listed ?? []).flatMap(({ detail }) => detail ?? []);
  const [earlier, closer] = await Promise.all([firstReading, watching]);
  const flow = withOriginStart(flowOf(first, second), origins);
  const [entries, calls, storage, copies, reusedIds, orphans] = await Promise.all([
    // The balance shows the second sample, so a count from before a change would contradict it.
    hasChanged(flow) ? countEntries(run.account, second.detail) : counts,
    readCalls(sources.target, {
      ...lifetimeOf(name, second.detail.created),
      consumers: details
        .filter((own) => !closer.has(own.name) && workOf(own) > 0)
        .map((own) => lifetimeOf(own.name, own.created)),
    }),
    readStorageUse(sources, second.detail),
    copyFacts(run.account, second.detail),
    optional(findReusedIds(run.account, second.detail), null),
    // A subject that was not read may have a schedule, which needs no consumer.
    schedules.unread > 0 ? null : optional(orphansOf(run, second.detail, details), null),
  ]);
  const afterCopies = config.sources?.length ? await optional(readStream(run.account, name), null) : null;
  const seen = { ...background, ...denial, ...terminations.facts(), remarks: second.remarks };
  const now = Date.now();
  const before = new Map(earlier.map((own) => [own.name, own.detail]));
  return {
    stream: second.detail,
    flow,
    background: seen,
    consumers: details.map((own) => {
      const sample = before.get(own.name);
      return caseOfCounters({
        stream: name,
        consumer: own.name,
        config: own.config,
        created: timeOf(own.created),
        ...(sample && !hasStartedOver(sample, own) && { first: sample.figures, apartMs: flow.apartMs }),
        second: own.figures,
        givenUp: sources.target.watch.givenUp.of(consumerGroupId(name, own.name), own.created),
        streamConfig: flow.config,
        state: flow.second,
        flow,
        background: seen,
        calls,
        serverVersion,
        now,
      });
    }),
    closer,
    calls,
    silentConsumers: listed?.filter(({ detail }) => detail === null).map((silent) => silent.name) ?? null,
    members: membersWith(sources.target, second.detail, replicasOf(sources.target, second.info)),
    storage,
    copies,
    cameAfterCopies: afterCopies && countSequences(afterCopies.state, startOf(config)).came,
    reusedIds,
    origins,
    // Do not count schedules as orphans: a work queue stores a schedule until it fires, and it needs no consumer.
    // Nor a subject that another stream copies, because the server can hide the consumer of that stream.
    orphans:
      orphans?.filter(
        ([subject]) =>
          !schedules.schedules.some((own) => own.subject === subject) &&
          namesOfCopying(background.copying ?? [], subject).length === 0,
      ) ?? null,
    ...entries,
    schedules,
    now,
  };
}

const workOf = ({ figures }: ConsumerDetail): number =>
  figures.num_pending + figures.num_ack_pending + figures.num_redelivered;

/** Reads all facts about the consumers with the most redelivered and unfinished messages. */
async function lookCloser(sources: Sources, stream: string, listed: ListedConsumer[], watchMs: number) {
  const chosen = listed
    .flatMap(({ detail }) => detail ?? [])
    .toSorted((a, b) => b.figures.num_redelivered - a.figures.num_redelivered || workOf(b) - workOf(a))
    .slice(0, MAX_CLOSER);
  const found = await Promise.all(
    chosen.map(({ name }) => consumerInStream(sources, { stream, consumer: name }, watchMs, listed)),
  );
  return new Map(found.flatMap((facts) => (facts === null ? [] : [[facts.consumer, facts] as const])));
}

/** Counts the keys of a key-value bucket, or the objects and chunks of an object store. */
async function countEntries(
  account: AccountSession,
  { config, state }: StreamDetail,
): Promise<Pick<StreamCase, 'keyCounts' | 'unusedChunks'>> {
  const bucket = bucketKindOf(config);
  const hasChunks = bucket === 'object' && state.subjects <= MAX_SUBJECTS;
  return {
    keyCounts: bucket === 'kv' ? await countKeysOfStream(account, config) : null,
    unusedChunks: hasChunks ? await optional(countUnusedChunks(account, config.name.slice('OBJ_'.length)), null) : null,
  };
}

/**
 * Returns the stream's members. The servers mark a dead member as offline only after minutes, so a follower that the
 * leader has not heard from counts as unreachable too.
 */
function membersWith(target: Target, { config, cluster: { leader } }: StreamDetail, followers: Replica[]): Replica[] {
  const known = membersOf(target, streamGroupId(config.name));
  if (leader === null || known.some(isAway) || !followers.some(isAway)) return known;
  return withLeader(leader, followers);
}

async function orphansOf(
  { account }: Target['run'],
  { config, state }: StreamDetail,
  consumers: readonly ConsumerDetail[],
): Promise<StreamCase['orphans']> {
  if (
    (config.retention ?? 'limits') === 'limits' ||
    state.subjects > MAX_SUBJECTS ||
    consumers.length < state.consumers
  )
    return null;
  const filters = consumers.map((consumer) => filtersOf(consumer.config));
  if (state.messages === 0 || filters.some((own) => own.length === 0)) return [];
  const all = filters.flat();
  const { counts } = await subjectCounts(account, config.name, '>');
  return [...counts]
    .filter(([subject]) => !all.some((filter) => subjectMatches(subject, filter)))
    .toSorted((a, b) => b[1] - a[1]);
}

/** Resolves a name to a stream: either the stream with this name, or the stream of the bucket with this name. */
export async function streamOf({ run, status }: Target, asked: string): Promise<string> {
  const names = [asked, `KV_${asked}`, `OBJ_${asked}`];
  const known = names.find((name) => status.groups.value.some(({ id }) => id === streamGroupId(name)));
  if (known !== undefined) return known;
  for (const name of names) {
    const isThere = await readStream(run.account, name).catch(
      (error: unknown) => !isJetlabError(error, 'stream-not-found'),
    );
    if (isThere) return name;
  }
  return asked;
}
