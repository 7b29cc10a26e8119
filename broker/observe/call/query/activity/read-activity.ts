import { BRIEF_MS, Turns } from '#basics/node/wait/turns.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import type { CallLog } from '../../call-log.ts';
import type { ActivityQuery, StreamActivity } from '../../model/activity.ts';
import type { CallRecord } from '../../record.ts';
import { visitInTurns } from '../in-turns.ts';
import { activityOfConsumer } from './of-consumer.ts';
import { duplicatesIn, refusalsIn } from './of-publishes.ts';
import { replaysIn } from './replays.ts';
import { lastDone } from './summaries.ts';

/** Only the newest calls of a consumer or a stream are summed up, because the links wait meanwhile. */
const MAX_CALLS = 20_000;
/** A server and the links date a call a little differently. */
const CLOCKS_DIFFER_MS = 50;

/** Sums up what the programs have done with some streams and consumers. */
export async function readActivity(log: CallLog, { account, streams }: ActivityQuery): Promise<StreamActivity[]> {
  const found = new Map(
    streams.map((asked) => [asked.name, { asked, publishes: [] as CallRecord[], others: [] as CallRecord[] }]),
  );
  await visitInTurns(log.calls, (call) => {
    const own = found.get(call.stream ?? '');
    if (own === undefined || call.rare?.isRepeat || (call.client.account ?? account) !== account) return;
    const { createdAt, subjects } = own.asked;
    if (call.at < createdAt - CLOCKS_DIFFER_MS) return;
    if (call.operation !== 'publish') own.others.push(call);
    else if (!subjects?.length || subjects.some((filter) => subjectMatches(call.subject, filter)))
      own.publishes.push(call);
  });
  const turns = new Turns(BRIEF_MS);
  const all: StreamActivity[] = [];
  for (const { asked, publishes, others } of found.values()) {
    const byConsumer = Map.groupBy(others, ({ consumer }) => consumer?.name);
    const consumers = [];
    for (const { name, createdAt } of asked.consumers) {
      if (turns.isDue) await turns.give();
      const calls = (byConsumer.get(name) ?? []).slice(-MAX_CALLS).filter(({ at }) => at >= createdAt);
      consumers.push(activityOfConsumer(name, calls));
    }
    if (turns.isDue) await turns.give();
    const newest = publishes.slice(-MAX_CALLS);
    all.push({
      name: asked.name,
      duplicates: duplicatesIn(newest),
      refusals: refusalsIn(newest),
      replays: replaysIn(others.slice(-MAX_CALLS)),
      purgedBy: lastDone(others, 'purge stream'),
      consumerDeletedBy: lastDone(others, 'delete consumer'),
      updatedBy: lastDone(others, 'update stream'),
      consumers,
    });
  }
  return all;
}
