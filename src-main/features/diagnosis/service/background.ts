import { subjectMatches } from '#basics/subject/subject.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import { OF_COPY, type ConsumerDetail } from '#features/stream/model/consumer.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { forgottenAt } from '#features/stream/service/forgotten.ts';
import { subjectCounts } from '#features/stream/service/read-stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { Background } from '../model/background.ts';
import { filtersOverlap } from '../model/filters-overlap.ts';
import { RECENT_MS, recentChanges } from './changes/recent-changes.ts';
import { nodesOf } from './changes/scope.ts';
import { asksForClients, subscribersOf } from './clients.ts';
import { readLogged } from './logged-error.ts';
import { inspectMessages } from './newest-messages.ts';
import type { ListedConsumer } from './read-consumers.ts';
import { copyingStreams, directMirrors, republishingStreams } from './related-streams.ts';
import { optional } from './servers.ts';
import type { Sources } from './sources.ts';

const MAX_SUBJECTS = 10_000;
const MAX_NAMED = 3;

/**
 * Reads the `Background` of a stream, or of one of its consumers: recent changes, other readers and the newest
 * messages.
 *
 * @param isPart leaves out what only the rules about the stream need
 * @param consumers all consumers of the stream, as `readConsumers` returns them
 */
export async function readBackground(
  { target, past, isOwn, log = null }: Pick<Sources, 'target' | 'past' | 'isOwn' | 'log'>,
  { stream, consumer, isPart }: { stream: StreamDetail; consumer?: ConsumerDetail; isPart?: boolean },
  consumers: Promise<ListedConsumer[] | null>,
): Promise<Omit<Background, 'remarks'>> {
  const own = consumer ? filtersOf(consumer.config) : [];
  const inMemory = consumer?.config.mem_storage
    ? { nodes: nodesOf(consumer.cluster), since: Date.parse(consumer.created) }
    : undefined;
  const logged = isPart ? null : optional(readLogged({ target, log }, stream, consumer?.name), null);
  const needsReaders = (stream.config.retention ?? 'limits') !== 'limits';
  const [listed, copying, republishing, mirrors, subscribers, messages, leaderStartedAt, fullSubjects, changes] =
    await Promise.all([
      consumers,
      needsReaders ? optional(copyingStreams(target.run.account, stream.config.name), null) : undefined,
      isPart ? null : optional(republishingStreams(target, stream.config), null),
      consumer ? undefined : optional(directMirrors(target, stream.config), null),
      isPart ? null : optional(subscribersOf(target, own.length > 0 ? own : (stream.config.subjects ?? [])), null),
      isPart
        ? { newest: null }
        : optional(inspectMessages(target.run.account, stream, own), {
            newest: null,
            readError: 'no answer came in time',
          }),
      forgottenAt(target.run, stream),
      isPart ? null : optional(readFullSubjects(target.run.account, stream, own), null),
      // The history is on this computer, so wait for it. Without it, the answer would miss a wipe.
      recentChanges(past, {
        stream: stream.config.name,
        consumer: consumer?.name,
        detail: stream,
        inMemory,
        isEphemeral: consumer !== undefined && !consumer.config.durable_name,
      }).catch(() => null),
    ]);
  const others = listed
    ?.filter(({ name }) => consumer !== undefined && name !== consumer.name && !OF_COPY.test(name))
    .map(({ name, detail }) => ({
      name,
      filters: detail ? filtersOf(detail.config) : [],
      answers: detail !== null,
      deliverSubject: detail?.config.deliver_subject,
    }));
  const otherFilters = (others ?? []).flatMap(({ name, filters }) =>
    filters.map((filter) => ({ consumer: name, filter })),
  );
  const taken = stream.config.retention === 'workqueue' ? otherFilters.map(({ filter }) => filter) : [];
  const isOld = Date.parse((consumer ?? stream).created) < Date.now() - RECENT_MS;
  // Elsewhere, the login may be allowed to delete the stream, and not to restore it.
  const kept = (isOwn && (await past?.snapshots?.())) || [];
  const undoablePurge = changes?.find(
    ({ kind, at, snapshot }) =>
      kind === 'removal' && at > Date.parse(stream.created) && kept.some(({ id }) => id === snapshot),
  );
  return {
    changes,
    ...((await logged) ?? { loggedError: null }),
    ...(undoablePurge && { undoablePurge }),
    // Only the servers of the lab never run without Jetlab.
    ...((isOld || !isOwn) && { hasHistoryGaps: true }),
    consumers: others?.filter(({ filters }) => filtersOverlap(own, filters)) ?? null,
    ...(copying !== undefined && { copying }),
    ...(taken.length > 0 && { takenFilters: taken }),
    ...(otherFilters.length > 0 && { otherFilters }),
    republishing,
    directMirrors: mirrors,
    subscribers,
    isClientsAsked: asksForClients(target),
    ...messages,
    leaderStartedAt,
    fullSubjects,
  };
}

/** Finds the subjects within `filters` on which the stream refuses new messages; `null` if they were not counted. */
async function readFullSubjects(
  account: AccountSession,
  { config, state }: StreamDetail,
  filters: readonly string[],
): Promise<Background['fullSubjects']> {
  if (config.discard_new_per_subject !== true || state.subjects > MAX_SUBJECTS) return null;
  const { counts } = await subjectCounts(account, config.name, '>');
  const full = [...counts]
    .filter(([, messages]) => messages >= (config.max_msgs_per_subject ?? Infinity))
    .map(([subject]) => subject)
    .filter((subject) => filters.length === 0 || filters.some((filter) => subjectMatches(subject, filter)));
  return { count: full.length, some: full.slice(0, MAX_NAMED) };
}
