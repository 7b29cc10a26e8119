import type { RequestContext } from '#domain/server-errors.ts';
import type { JetStreamApi } from './api.ts';

/** A stream, or one of its consumers. */
interface Asset {
  stream: string | null;
  consumer: string | null;
}

/**
 * Returns those of the streams and consumers that the meta leader no longer lists. It also lists the ones whose members
 * are all down. A request that fails, or a list of several pages, proves no deletion.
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
