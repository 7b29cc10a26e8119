import type { LiveAssets } from '#features/design/model/compare/live.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/** The newest sequence of each stream that responds. */
export async function streamPositions(
  account: AccountSession,
  { streams }: Pick<LiveAssets, 'streams'>,
): Promise<Record<string, number>> {
  const found: [string, number][] = [];
  const waiting = streams.map(({ name }) => name);
  const work = async (): Promise<void> => {
    for (let name = waiting.shift(); name !== undefined; name = waiting.shift()) {
      const info = await account.api.streamInfo(name, { request: name, stream: name });
      found.push([name, Number((info['state'] as { last_seq?: number } | undefined)?.last_seq ?? 0)]);
    }
  };
  await Promise.all(Array.from({ length: 8 }, work));
  return Object.fromEntries(found);
}
