import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';
import type { StreamContent } from '#features/config/model/stream/permanent-changes.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import type { PlannedConsumer, PlannedStream } from '#features/design/model/document.ts';
import { listConsumers } from '#features/stream/service/consumer-requests.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import { streamNames } from '#features/stream/service/stream-names.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/** The timeout of a stream info request. A stream responds within milliseconds, or never if its nodes are down. */
const INFO_TIMEOUT_MS = 1_500;
const AT_ONCE = 16;

/**
 * Reads the cluster's current streams and consumers, and adds the mappings and users from `extras`. The names of
 * streams that do not respond are returned in `silent`.
 */
export async function readLiveAssets(account: AccountSession, extras: AccountExtras): Promise<LiveAssets> {
  const names = await streamNames(account);
  const streams: PlannedStream[] = [];
  const consumers: PlannedConsumer[] = [];
  const silent: string[] = [];
  const messages: Record<string, number> = {};
  const contents: Record<string, StreamContent> = {};
  const waiting = [...names];
  const work = async (): Promise<void> => {
    for (let name = waiting.shift(); name !== undefined; name = waiting.shift()) {
      try {
        const context = { request: `the configuration of ${name}`, stream: name, timeoutMs: INFO_TIMEOUT_MS };
        const info = await account.api.streamInfo(name, context);
        streams.push(info['config'] as PlannedStream);
        messages[name] = Number((info['state'] as { messages?: number } | undefined)?.messages ?? 0);
        contents[name] = streamDetail(info).state;
        consumers.push(...(await consumersOf(account, name)));
      } catch {
        silent.push(name);
      }
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  const byName = (a: { name: string }, b: { name: string }): number => (a.name < b.name ? -1 : 1);
  return {
    streams: streams.toSorted(byName),
    consumers,
    silent: silent.toSorted(),
    messages,
    contents,
    mappings: extras.mappings.map((mapping) => ({
      subject: mapping.subject,
      to: mapping.to.map((item) => ({ ...item })),
    })),
    roles: extras.roles.map((role) => structuredClone(role) as LiveAssets['roles'][number]),
  };
}

async function consumersOf(account: AccountSession, stream: string): Promise<PlannedConsumer[]> {
  const found = (await listConsumers(account, stream, 'LIST')) as { config: PlannedConsumer }[];
  return found.map(({ config }) => ({ ...config, stream }));
}
