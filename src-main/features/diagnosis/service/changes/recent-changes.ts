import { backsBucket } from '#basics/nats/bucket-stream.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import { describeKeptLoss } from '#features/consumer/model/retained.ts';
import { OF_COPY, OWN_READER } from '#features/stream/model/consumer.ts';
import type { RecentChange } from '../../model/background.ts';
import type { Past } from '../past.ts';
import { assetEvents } from './asset-events.ts';
import { restarts } from './restarts.ts';
import { groupsOf, scopeOf, type Asked, type Scope } from './scope.ts';
import { storageLosses } from './storage-losses.ts';

export const RECENT_MS = 24 * 3_600_000;
const MAX_KEPT = 20;
/** These changes set counters back, so the rules need them however many changes came later. */
const ALWAYS_KEPT = new Set<RecentChange['kind']>(['wipe', 'restart', 'memory-lost', 'reset']);

/** The changes of the last day that concern a stream or its consumer, newest first; `null` without a history. */
export async function recentChanges(past: Past | undefined, asked: Asked): Promise<RecentChange[] | null> {
  if (past === undefined) return null;
  const range = { from: Date.now() - RECENT_MS, to: Date.now() };
  const [report, events, snapshots = []] = await Promise.all([
    past.changes({ ...range, things: groupsOf(asked) }),
    past.events(range),
    past.snapshots?.(),
  ]);
  if (report === null) return null;
  const scope = scopeOf(asked, events, report.changes);
  const all: RecentChange[] = [
    ...storageLosses(scope),
    ...restarts(scope),
    ...assetEvents(scope),
    ...(asked.consumer === undefined ? (past.losses?.(asked.stream) ?? []) : [])
      .filter(({ at }) => at > range.from)
      .map((loss) => ({ at: loss.at, text: describeKeptLoss(loss), kind: 'other' as const })),
    ...deletedConsumers(scope),
    ...snapshots
      .filter(({ stream, before, takenAt }) => stream === asked.stream && before === 'changed' && takenAt > range.from)
      .map(({ id, messages, takenAt }) => ({
        at: takenAt,
        text: `Before an edit that can delete messages, Jetlab took the snapshot ${id} with ${formatCountOf(messages, 'message')}.`,
        isLossyEdit: true as const,
        kind: 'other' as const,
      })),
    ...report.changes
      .filter(({ what, thing }) => (what === 'config' || what === 'rate') && scope.groups.includes(thing))
      .map(({ at, text }) => ({ at, text, kind: 'other' as const })),
  ];
  const sorted = all.toSorted((a, b) => b.at - a.at);
  const newest = [...Map.groupBy(sorted, ({ isFailover }) => isFailover).values()].flatMap((same) =>
    same.slice(0, MAX_KEPT),
  );
  return sorted.filter((change) => newest.includes(change) || ALWAYS_KEPT.has(change.kind) || change.isStorageLoss);
}

/**
 * Sums up the deleted consumers of a stream in one change, because they may have delivered what a present one repeats.
 * Buckets are left out: each watch and each listing has a consumer of its own.
 */
function deletedConsumers({ stream, consumer, isEphemeral, detail, events, restoredAt }: Scope): RecentChange[] {
  // The deletions on an interest stream are already listed one by one.
  if ((consumer !== undefined && !isEphemeral) || detail?.config.retention === 'interest') return [];
  const deleted = events
    .filter(({ facts }) => facts['advisory'] === 'consumer-deleted' && facts['stream'] === stream)
    // A restore deletes the consumers too, and brings them back with their acks.
    .filter(({ at }) => at > restoredAt)
    .map(({ at, facts }) => ({ at, name: String(facts['consumer']) }))
    .filter(({ name }) => !name.startsWith(OWN_READER) && !OF_COPY.test(name))
    .toReversed();
  const [last] = deleted;
  if (last === undefined || backsBucket(detail?.config ?? { name: stream })) return [];
  const names = formatFew([...new Set(deleted.map(({ name }) => name))]);
  return [
    {
      at: last.at,
      kind: 'other',
      deleted: [...new Set(deleted.map(({ name }) => name))],
      text: `Consumers deleted by then: ${names}. A new one does not know their acks.`,
    },
  ];
}
