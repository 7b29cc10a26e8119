import { glob, readFile } from 'node:fs/promises';
import { join, sep } from 'node:path';
import type { Jsz } from '#broker/cluster/monitor/index.ts';
import { isTooOldFor, sinceLevel } from '#broker/cluster/server/model/server-version.ts';
import { clusterError } from '../model/errors.ts';

interface Required {
  /** The name of the stream or consumer: `ORDERS`, `ORDERS > billing`. */
  asset: string;
  level: number;
}

/**
 * Refuses a server version that is too old for the streams and consumers of the lab. Such a server would load them and
 * permanently drop the options that it does not know.
 *
 * @param stores the folders of all nodes
 * @param reported the nodes' reports, which include assets in memory storage; empty while the lab is off
 * @throws JetlabError `server-version-unsafe`
 */
export async function requireReadable(
  version: string,
  stores: readonly string[],
  reported: readonly (Jsz | null)[],
): Promise<void> {
  // Skip the check for the newest server versions, which know every stream and consumer option.
  if (!isTooOldFor(Infinity, version)) return;
  const all = [...(await Promise.all(stores.map(storedIn))), ...reported.map(reportedBy)].flat();
  const newer = all.filter(({ level }) => isTooOldFor(level, version));
  if (newer.length === 0) return;
  throw clusterError('server-version-unsafe', {
    version,
    since: sinceLevel(Math.max(...newer.map(({ level }) => level))),
    things: [...new Set(newer.map(({ asset }) => asset))].toSorted(),
  });
}

/**
 * Reads the API levels that the stored assets require, from `jetstream/ACCOUNT/streams/ORDERS/meta.inf` and, for
 * consumers, `…/ORDERS/obs/billing/meta.inf`.
 */
async function storedIn(store: string): Promise<Required[]> {
  const found: Required[] = [];
  for await (const path of glob('jetstream/*/streams/{*,*/obs/*}/meta.inf', { cwd: store })) {
    const [, , , stream = '', , consumer] = path.split(sep);
    const text = await readFile(join(store, path), 'utf8').catch(() => '');
    const level = Number(/"_nats\.req\.level":"(\d+)"/.exec(text)?.[1] ?? 0);
    found.push({ asset: consumer === undefined ? stream : `${stream} > ${consumer}`, level });
  }
  return found;
}

function reportedBy(jsz: Jsz | null): Required[] {
  return (jsz?.account_details ?? []).flatMap(({ stream_detail }) =>
    stream_detail.flatMap(({ name, config, consumer_detail }) => [
      { asset: name, level: levelOf(config) },
      ...consumer_detail.map((item) => ({ asset: `${name} > ${item.name}`, level: levelOf(item.config) })),
    ]),
  );
}

function levelOf(config: unknown): number {
  const { metadata } = (config ?? {}) as { metadata?: Record<string, string> };
  return Number(metadata?.['_nats.req.level'] ?? 0);
}
