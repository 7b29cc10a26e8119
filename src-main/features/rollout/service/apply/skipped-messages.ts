import { isSubset, subjectMatches, subjectsCollide } from '#basics/subject/subject.ts';
import { readFromLeader } from '#features/bucket/service/read-message.ts';
import { readConsumer } from '#features/stream/service/consumer-requests.ts';
import { subjectCounts } from '#features/stream/service/read-stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/** Each subject needs a request. A filter with more counts as having waiting messages. */
const MAX_SUBJECTS = 200;

/** The present filters of a consumer on which messages wait that it would no longer get with the filters `next`. */
export async function skippedFilters(
  account: AccountSession,
  consumer: { stream: string; name: string },
  { now, next }: { now: readonly string[]; next: readonly string[] },
): Promise<string[]> {
  if (next.length === 0) return [];
  const narrowed = (now.length === 0 ? ['>'] : now).filter((filter) => !next.some((wide) => isSubset(filter, wide)));
  if (narrowed.length === 0) return [];
  const { figures } = await readConsumer(account, consumer);
  if (figures.num_pending === 0) return [];

  const waitsOn = async (subject: string): Promise<boolean> => {
    const last = await readFromLeader(account, consumer.stream, { last_by_subj: subject });
    return last !== null && last.seq > figures.delivered.stream_seq;
  };
  const isSkipped = async (filter: string): Promise<boolean> => {
    if (!next.some((other) => subjectsCollide(filter, other))) return waitsOn(filter);
    const { counts } = await subjectCounts(account, consumer.stream, filter);
    const dropped = [...counts.keys()].filter((subject) => !next.some((other) => subjectMatches(subject, other)));
    return dropped.length > MAX_SUBJECTS || (await Promise.all(dropped.map(waitsOn))).includes(true);
  };
  const answers = await Promise.all(narrowed.map(isSkipped));
  return narrowed.filter((_, at) => answers[at]);
}
