import { glob, readFile } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { z } from 'zod';
import { streamNames } from '#features/stream/service/stream-names.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { parseJson } from '#platform/workspace/state-rows.ts';
import type { HeldStream } from '../model/conflicts.ts';
import { limitsError } from '../model/errors.ts';

/**
 * The timeout of a request that lists streams or consumers. It must exceed 4 s, because the meta leader waits that long
 * for a stream or consumer that has no leader.
 */
const LIST_TIMEOUT_MS = 8_000;

const number = z.number().optional();
const Stream = z.object({
  name: z.string(),
  storage: z.string().optional(),
  num_replicas: number,
  max_bytes: number,
  max_consumers: number,
});
const Consumer = z.object({
  max_ack_pending: number,
  direct: z.boolean().optional(),
  sourcing: z.boolean().optional(),
});
const ListedStream = z.object({ config: Stream });
const ListedConsumer = z.object({ name: z.string(), config: Consumer });
const Page = z.looseObject({ total: z.number().catch(0), missing: z.array(z.string()).catch([]) });

/**
 * Asks the servers for all streams of the account with their consumers.
 *
 * @throws JetlabError `limits-unchecked` if a stream or a consumer does not answer
 */
export async function listedStreams(account: AccountSession): Promise<HeldStream[]> {
  const context = { request: 'the streams and consumers', timeoutMs: LIST_TIMEOUT_MS };
  const names = await streamNames(account);
  const streams = await allPages('streams', ListedStream, (offset) => account.api.listStreams(context, { offset }));
  const listed = new Set(streams.map(({ config }) => config.name));
  const silent = names.filter((name) => !listed.has(name));
  if (silent.length > 0) throw limitsError('limits-unchecked', { silent });
  const held: HeldStream[] = [];
  for (const { config } of streams) {
    const consumers = await allPages('consumers', ListedConsumer, (offset) =>
      account.api.listConsumers(config.name, context, { offset }),
    );
    held.push({ config, consumers: consumers.map(({ name, config: own }) => ({ name, ...own })) });
  }
  return held;
}

/** Reads one account's file-based streams, with their consumers, from the stores of the nodes. */
export async function storedStreams(stores: readonly string[], accountId: string): Promise<HeldStream[]> {
  const streams = new Map<string, z.infer<typeof Stream>>();
  const consumers = new Map<string, HeldStream['consumers'][number] & { stream: string }>();
  for (const store of stores) {
    const cwd = join(store, 'jetstream', accountId, 'streams');
    for await (const path of glob('{*,*/obs/*}/meta.inf', { cwd })) {
      const [stream = '', , name] = path.split(sep);
      const text = await readFile(join(cwd, path), 'utf8').catch(() => null);
      if (name === undefined) {
        const config = parseJson(Stream, text);
        if (config !== null) streams.set(stream, config);
        continue;
      }
      const config = parseJson(Consumer, text);
      // The internal consumers that feed mirrors and sources do not count towards a limit.
      if (config !== null && !config.direct && !config.sourcing) consumers.set(path, { stream, name, ...config });
    }
  }
  const byStream = Map.groupBy(consumers.values(), ({ stream }) => stream);
  return [...streams].map(([name, config]) => ({ config, consumers: byStream.get(name) ?? [] }));
}

async function allPages<T>(field: string, item: z.ZodType<T>, ask: (offset: number) => Promise<unknown>): Promise<T[]> {
  const items: T[] = [];
  for (;;) {
    const page = Page.parse(await ask(items.length));
    if (page.missing.length > 0) throw limitsError('limits-unchecked', { silent: page.missing });
    const found = z.array(item).parse(page[field] ?? []);
    items.push(...found);
    if (found.length === 0 || items.length >= page.total) return items;
  }
}
