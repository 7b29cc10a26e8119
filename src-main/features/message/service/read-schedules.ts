import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import { listConsumers } from '#features/stream/service/consumer-requests.ts';
import { subjectCounts } from '#features/stream/service/read-stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { PendingSchedule } from '../model/pending-schedule.ts';
import { OVERWRITTEN, scheduleLoss, type FilteredConsumer } from '../model/schedule-loss.ts';
import { nextTime } from '../model/schedule.ts';
import { ttlSeconds } from '../model/server-headers.ts';
import { readFromLeader } from './leader-get.ts';
import type { StoredMessage } from './stored-message.ts';

/** The maximum number of subjects to check for schedules. Each subject costs one request to the leader. */
const MAX_SUBJECTS = 5_000;
const AT_ONCE = 32;

/**
 * Lists the stored schedules of a stream, sorted by when they fire next. `unread` counts the subjects that were not
 * checked because of `MAX_SUBJECTS`.
 */
export async function listSchedules(
  account: AccountSession,
  config: StreamConfig,
  filter = '>',
): Promise<{ schedules: PendingSchedule[]; unread: number }> {
  const schedules: PendingSchedule[] = [];
  if (config.allow_msg_schedules !== true) return { schedules, unread: 0 };
  const [{ counts, total }, consumers] = await Promise.all([
    subjectCounts(account, config.name, filter),
    consumersThatRemove(account, config),
  ]);
  // Read the subjects with the fewest messages first, because a schedule is usually alone on its subject.
  const subjects = [...counts].toSorted((a, b) => a[1] - b[1]).slice(0, MAX_SUBJECTS);
  for (let at = 0; at < subjects.length; at += AT_ONCE) {
    const found = await Promise.all(
      subjects.slice(at, at + AT_ONCE).map(([subject]) => scheduleOn(account, config, subject, consumers)),
    );
    schedules.push(...found.filter((item) => item !== null));
  }
  return {
    schedules: schedules.toSorted((a, b) => (a.nextAt ?? Infinity) - (b.nextAt ?? Infinity) || a.seq - b.seq),
    unread: total - subjects.length,
  };
}

/** Returns the consumers whose acks remove messages from the stream. A stream with limits retention has none. */
export async function consumersThatRemove(
  account: AccountSession,
  { name, retention = 'limits' }: StreamConfig,
): Promise<FilteredConsumer[]> {
  if (retention === 'limits') return [];
  const consumers = (await listConsumers(account, name, 'LIST')).map(consumerDetail);
  return consumers.map((consumer) => ({ name: consumer.name, filters: filtersOf(consumer.config) }));
}

/**
 * Reads the schedule on a subject; `null` if there is none. A schedule is always its subject's first message, because
 * storing it removes all earlier messages on that subject.
 */
export async function storedSchedule(
  account: AccountSession,
  stream: string,
  subject: string,
): Promise<{ message: StoredMessage; isOverwritten: boolean } | null> {
  const message = await readFromLeader(account, stream, { seq: 1, next_by_subj: subject });
  if (message === null || headerOf(message, 'Nats-Schedule') === '') return null;
  const last = await readFromLeader(account, stream, { last_by_subj: subject });
  // A later ordinary message on the subject ends the schedule. A message that another schedule has published to this
  // subject, marked by the header `Nats-Scheduler`, does not end it.
  const isPlain = last !== null && headerOf(last, 'Nats-Schedule') + headerOf(last, 'Nats-Scheduler') === '';
  return { message, isOverwritten: isPlain };
}

async function scheduleOn(
  account: AccountSession,
  config: StreamConfig,
  subject: string,
  consumers: readonly FilteredConsumer[],
): Promise<PendingSchedule | null> {
  const stored = await storedSchedule(account, config.name, subject);
  if (stored === null) return null;
  const { message } = stored;
  const [schedule, target] = [headerOf(message, 'Nats-Schedule'), headerOf(message, 'Nats-Schedule-Target')];
  if (target === '') return null;
  const known = { subject, seq: message.seq, schedule, target };
  if (stored.isOverwritten) return { ...known, nextAt: null, loss: OVERWRITTEN };
  const [storedAt, now] = [Date.parse(message.time), Date.now()];
  // For a repeating schedule, read the last message that it has published, which says when the schedule fires next.
  const fired = schedule.startsWith('@at ')
    ? null
    : await readFromLeader(account, config.name, { last_by_subj: target });
  const isOwn = fired !== null && fired.seq > message.seq && headerOf(fired, 'Nats-Scheduler') === subject;
  const announced = isOwn ? Date.parse(headerOf(fired, 'Nats-Schedule-Next')) : NaN;
  const hasZone = !/^(?:|UTC)$/.test(headerOf(message, 'Nats-Schedule-Time-Zone'));
  const nextAt = announced > now ? announced : hasZone ? null : nextTime(schedule, announced || storedAt, now);
  const ttl = ttlSeconds(headerOf(message, 'Nats-TTL')) ?? 0;
  return { ...known, nextAt, loss: scheduleLoss({ ...known, ttl, storedAt, nextAt }, config, consumers) };
}

function headerOf({ headers }: StoredMessage, name: string): string {
  return headers.find(([own]) => own === name)?.[1] ?? '';
}
