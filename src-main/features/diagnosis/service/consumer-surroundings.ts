import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { canMatch, storedSubjects } from '#basics/subject/stored-subjects.ts';
import { isMappedAway } from '#basics/subject/transform/mapping.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import { OF_COPY, type ConsumerDetail } from '#features/stream/model/consumer.ts';
import { streamWithAnyOf } from '#features/stream/service/stream-names.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { streamFacts } from '../model/consumer/from-counters.ts';
import { namesOfCopying } from '../model/copied-by.ts';
import { readBackground } from './background.ts';
import { cutClients, listenersOn } from './clients.ts';
import { copyFacts } from './copy-facts.ts';
import {
  countOf,
  filteredOutOf,
  idleFiltersOf,
  MAX_NEAR,
  newestFor,
  schedulesFor,
  slipsOf,
} from './matching-messages.ts';
import { readConsumers, type ListedConsumer } from './read-consumers.ts';
import { refusals } from './refusals.ts';
import { optional, replicasOf } from './servers.ts';
import type { Sources } from './sources.ts';
import { readStorageUse } from './storage-use.ts';
import { firstSeqSince, originsOf, sampleStream } from './stream-flow.ts';

const MAX_REFUSALS = 20;

/** `consumers` is set if the question is about the stream, so that the facts about the stream need not be read again. */
export type SourcesOfConsumer = Sources & { consumers?: ListedConsumer[] };

/**
 * Reads the facts about the consumer's stream and clients. These are read only once, whereas the consumer's counters
 * are sampled twice.
 */
export async function readSurroundings(options: SourcesOfConsumer, own: ConsumerDetail) {
  const key = { stream: own.stream, consumer: own.name };
  const { config, figures } = own;
  const { target } = options;
  const { account } = target.run;
  const stream = await sampleStream(account, key.stream);
  const { detail, info } = stream;
  const isPart = options.consumers !== undefined;
  const consumers = options.consumers ? Promise.resolve(options.consumers) : readConsumers(account, key.stream);
  const filters = filtersOf(config);
  const isQuiet = figures.num_pending === 0;
  const isShared = detail.config.retention === 'workqueue' && isQuiet;
  const { deliver_subject: subject = '' } = config;
  const [copies, newest, origins, listeners, cut, denied, background, firstNewSeq, idleFilters, storage, schedules] =
    await Promise.all([
      isPart ? [] : copyFacts(account, detail),
      isQuiet ? optional(newestFor(options, detail, filters), undefined) : undefined,
      optional(originsOf(account, detail.config), new Map<string, StreamConfig>()),
      subject === '' ? null : listenersOn(target, subject),
      cutClients(target),
      options.log && options.extras ? refusals(options.log, options.extras.present) : null,
      readBackground(options, { stream: detail, consumer: own, isPart }, consumers),
      optional(firstSeqSince(account, detail, own.created), null),
      optional(idleFiltersOf(options, detail, filters), null),
      isQuiet && !isPart ? readStorageUse(options, detail) : undefined,
      optional(schedulesFor(options, detail, filters), null),
    ]);
  const concerns = [`.${key.stream}.${key.consumer}`, '_INBOX', ...(subject === '' ? [] : [subject])];
  return {
    of: {
      ...streamFacts(detail.config, detail.state, storedSubjects(detail.config, origins)),
      replicas: replicasOf(target, info),
      isLeaderless: detail.cluster.leader === null,
      mirror: detail.mirror,
      sources: detail.sources,
      mappedAway: isPlain(detail.config, origins)
        ? filters.filter((filter) => isMappedAway(filter, options.extras?.present.mappings ?? []))
        : [],
      untaken: isPlain(detail.config, origins) ? await optional(untakenOf(account, detail.config, filters), []) : [],
      copies,
    },
    stream,
    origins,
    background,
    firstNewSeq,
    idleFilters,
    storage,
    schedules,
    others: isShared ? othersOf(key.consumer, await consumers, namesOfCopying(background.copying ?? [])) : [],
    listeners,
    newest: newest ?? null,
    isMatched: newest === undefined ? null : newest !== null,
    matching: isShared && newest ? await optional(countOf(options, detail, filters), null) : null,
    filteredOut: isQuiet ? await optional(filteredOutOf(options, detail, filters), undefined) : undefined,
    nearest: newest === null ? (await optional(slipsOf(options, detail, filters), [])).slice(0, MAX_NEAR) : [],
    cut: cut?.slice(-MAX_REFUSALS) ?? null,
    // Keep the newest permission violations for each subject in `concerns` separately. With one shared limit, many
    // denied inboxes of other clients could displace the violation that concerns this consumer.
    denied:
      denied &&
      concerns
        .flatMap((part) => denied.filter((item) => item.subject.includes(part)).slice(-MAX_REFUSALS))
        .toSorted((a, b) => a.at - b.at),
  };
}

/** The filters that are outside the subjects of this stream and of all others. */
async function untakenOf(account: AccountSession, { subjects }: StreamConfig, filters: readonly string[]) {
  const outside = subjects?.length ? filters.filter((filter) => !canMatch([filter], subjects)).slice(0, MAX_NEAR) : [];
  const takers = await Promise.all(outside.map((filter) => streamWithAnyOf(account, [filter])));
  return outside.filter((_, at) => takers[at] === null);
}

/** Whether the stream stores all messages under their published subjects, including those copied from its origins. */
function isPlain(config: StreamConfig, origins: ReadonlyMap<string, StreamConfig>): boolean {
  const from = [...(config.mirror ? [config.mirror] : []), ...(config.sources ?? [])];
  const isRenamed = (config: StreamConfig): boolean =>
    Boolean(config.subject_transform) ||
    (config.sources ?? []).some(({ subject_transforms }) => subject_transforms?.length);
  return from.every(({ name }) => origins.has(name)) && ![config, ...origins.values()].some(isRenamed);
}

function othersOf(own: string, listed: ListedConsumer[] | null, copies: readonly string[]) {
  const all = (listed ?? []).flatMap(({ detail }) => detail ?? []);
  const others = all.filter(({ name }) => name !== own);
  const named = copies.length > 0 ? ` (${copies.join(' or ')})` : '';
  return others.map(({ name, config, figures }) => ({
    name: OF_COPY.test(name) ? `a copy of the stream${named}` : name,
    filters: filtersOf(config),
    delivered: figures.delivered.consumer_seq,
  }));
}
