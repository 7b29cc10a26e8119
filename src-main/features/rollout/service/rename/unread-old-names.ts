import { readFromLeader } from '#features/bucket/service/read-message.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { consumerFilters } from '#features/design/model/document.ts';
import { readConsumer } from '#features/stream/service/consumer-requests.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { needsOldName, type Renaming } from '../../model/rename/renaming.ts';

/**
 * Returns a warning for each consumer that would skip unread messages if the old subject were removed from its filter
 * now.
 */
export async function unreadOldNames(account: AccountSession, live: LiveAssets, renaming: Renaming): Promise<string[]> {
  const found = await Promise.all(
    live.consumers
      .filter(
        (consumer) =>
          consumer.durable_name && consumerFilters(consumer).some((filter) => needsOldName(filter, renaming)),
      )
      .map(async ({ stream, durable_name: name = '' }) => {
        const last = await readFromLeader(account, stream, { last_by_subj: renaming.from });
        const { figures } = await readConsumer(account, { stream, name });
        const isPast =
          last === null ||
          figures.ack_floor.stream_seq >= last.seq ||
          figures.num_pending + figures.num_ack_pending === 0;
        return isPast ? [] : [`${name} of ${stream} has not yet acked every message with an old name.`];
      }),
  );
  return found.flat();
}
