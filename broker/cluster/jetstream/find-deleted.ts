import type { RequestContext } from '#basics/errors/server-errors.ts';
import type { JetStreamApi } from './api.ts';

/** A stream, or one of its consumers. */
interface Asset {
  stream: string | null;
  consumer: string | null;
}

/**
 * Returns the `assets` that were deleted, which are those that the meta leader no longer lists. The meta leader still
 * lists an asset whose members are all down. An asset does not count as deleted if the request for its list fails, or
 * if that list has several pages.
 */
export async function findDeleted<T extends Asset>(
  api: JetStreamApi<RequestContext>,
  assets: readonly T[],
): Promise<T[]> {
  if (assets.length === 0) return [];
  const page = await api.streamNames({ request: 'the names of the streams' }).catch(() => null);
  const streams = ifComplete(page?.streams, page?.total);
  const deleted: T[] = [];
  for (const [stream, own] of Map.groupBy(assets, (asset) => asset.stream ?? '')) {
    if (streams?.includes(stream) === false) deleted.push(...own);
    else if (page !== null && own.some(({ consumer }) => consumer !== null)) {
      const listed = await api.consumerNames(stream, { request: `the consumers of ${stream}` }).catch(() => null);
      const consumers = ifComplete(listed?.consumers, listed?.total);
      deleted.push(...own.filter(({ consumer }) => consumer !== null && consumers?.includes(consumer) === false));
    }
  }
  return deleted;
}

function ifComplete(names: string[] | null | undefined, total: number | undefined): string[] | null {
  return (names ?? []).length === total ? (names ?? []) : null;
}
