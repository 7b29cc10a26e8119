import { storedSchedule } from '#features/message/service/read-schedules.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { subjectCounts } from '#features/stream/service/read-stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { storedBytes } from '../model/publish/capacity-checks.ts';
import type { Taken } from '../model/publish/case.ts';
import { readStored, requireSafeRead } from './read-stored.ts';

/** A message that is to be stored, and its stream. */
interface Asked extends Pick<StreamDetail, 'config' | 'state'> {
  account: AccountSession;
  /** The subject under which the stream stores the message. */
  subject: string;
  headers: Readonly<Record<string, string>>;
}

/**
 * Reads the number of messages on the subject and the size of the oldest, if the stream has a limit per subject or
 * the message is a rollup.
 */
export async function onSubjectOf({ account, config, subject, headers }: Asked): Promise<Taken['onSubject']> {
  if ((config.max_msgs_per_subject ?? -1) <= 0 && !headers['Nats-Rollup'] && !headers['Nats-Schedule']) return null;
  const [{ counts }, oldest] = await Promise.all([
    subjectCounts(account, config.name, subject),
    readStored(account, config.name, { seq: 1, next_by_subj: subject }),
  ]);
  const sizes = { subject: subject.length, headerBytes: oldest?.headerBytes ?? 0, size: oldest?.data.length ?? 0 };
  return { messages: counts.get(subject) ?? 0, oldestBytes: oldest === null ? 0 : storedBytes(config, sizes) };
}

/**
 * Reads the sequence that `Nats-Expected-Last-Subject-Sequence` is compared with: the last one on the subject in the
 * `…-Subject` header, or else on the message's own subject.
 */
export async function lastExpectedOf({ account, config, subject, headers }: Asked): Promise<number | null> {
  const { 'Nats-Expected-Last-Subject-Sequence': expected = '' } = headers;
  if (expected === '') return null;
  const named = headers['Nats-Expected-Last-Subject-Sequence-Subject'] || subject;
  return (await readStored(account, config.name, { last_by_subj: named }))?.seq ?? 0;
}

/** Reads what is stored on the subject whose schedule the message cancels: a schedule, another message, or nothing. */
export async function schedulerOf({ account, config, headers }: Asked): Promise<Taken['scheduler']> {
  const { 'Nats-Scheduler': subject = '' } = headers;
  if (subject === '' || config.allow_msg_schedules !== true) return null;
  const last = await readStored(account, config.name, { last_by_subj: subject });
  if (last === null) return 'nothing';
  return last.headers.some(([name, value]) => name === 'Nats-Schedule' && value !== '') ? 'schedule' : 'other';
}

/** Whether the subject has a schedule that a plain message would end; `null` if the stream allows no schedules. */
export async function hasScheduleOn({ account, config, subject }: Asked): Promise<boolean | null> {
  if (config.allow_msg_schedules !== true) return null;
  await requireSafeRead(account, config.name);
  return (await storedSchedule(account, config.name, subject))?.isOverwritten === false;
}

export async function counterOf({ account, config, subject }: Asked): Promise<Taken['counter']> {
  if (config.allow_msg_counter !== true) return null;
  const last = await readStored(account, config.name, { last_by_subj: subject });
  return { value: last === null ? '0' : countIn(last.data) };
}

function countIn(data: Uint8Array): string | null {
  try {
    const { val } = JSON.parse(new TextDecoder().decode(data)) as { val?: unknown };
    return typeof val === 'string' && /^-?\d+$/.test(val) ? val : null;
  } catch {
    return null;
  }
}
