import { bucketKindOf } from '#basics/nats/bucket-stream.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import { findStreams } from '#features/target/service/find-streams.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { SearchState, StreamFacts } from '../../model/message.ts';
import { withDetail } from '../facts.ts';
import type { SearchRange } from './protocol.ts';

/** What a search is going to read. */
export interface SearchPlan extends Pick<SearchState, 'stream' | 'total' | 'skipped' | 'remarks'> {
  ranges: SearchRange[];
}

/** Plans the search of one stream, from a sequence on. */
export function planStream(facts: StreamFacts, subject: string | null, start = 1): SearchPlan {
  const { stream, allowDirect, first_seq: first, last_seq: to, messages } = facts;
  const from = Math.max(start, first, 1);
  const total = Math.max(0, Math.round(((to - from + 1) * messages) / Math.max(1, to - first + 1)));
  const range = { stream, subject, from, to, allowDirect, begun: { from, scanned: 0 } };
  return { stream, total, skipped: [], remarks: [], ranges: [range] };
}

/** Plans the search of all streams and buckets. The small ones come first, so that their matches come at once. */
export async function planEverywhere(account: AccountSession, subject: string | null): Promise<SearchPlan> {
  const { infos, missing, problem } = await findStreams(account);
  const skipped = missing.map((stream) => `${stream}: its servers do not answer.`);
  if (problem !== null) skipped.push('The streams that this login may not read by name: it may not list them.');
  const plans = infos.map(streamDetail).flatMap((detail): SearchPlan[] => {
    const { config, cluster, state } = detail;
    if (!cluster.leader && cluster.replicas.length > 0) {
      skipped.push(`${config.name}: it has no leader.`);
      return [];
    }
    if (state.messages === 0) return [];
    if (subject !== null || bucketKindOf(config) !== 'object') return [planStream(withDetail(null, detail), subject)];
    // Only the descriptions of objects. Their chunks are cut anywhere, so a search would miss some of their text.
    const remarks = ['The contents of objects were not searched, only their names and descriptions.'];
    return [{ ...planStream(withDetail(null, detail), '$O.*.M.>'), total: Math.ceil(state.subjects / 2), remarks }];
  });
  return {
    stream: null,
    total: plans.reduce((sum, { total }) => sum + total, 0),
    skipped,
    remarks: [...new Set(plans.flatMap(({ remarks }) => remarks))],
    ranges: plans.toSorted((a, b) => a.total - b.total).flatMap(({ ranges }) => ranges),
  };
}
