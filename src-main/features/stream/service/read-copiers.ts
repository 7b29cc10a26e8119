import { z } from 'zod';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { Target } from '#features/target/service/target.ts';
import { copiersOf, type Copier, type Listed } from '../model/broken-copies.ts';

const Page = z.object({
  total: z.number(),
  streams: z.array(z.object({ config: StreamConfig, state: z.object({ last_seq: z.number() }) })).nullish(),
});

/** Finds the streams that copy `origin`. It asks the servers, because the last poll can be older than a stream. */
export async function readCopiers(target: Target, origin: string, polled: () => StreamConfig[]): Promise<Copier[]> {
  // STREAM.LIST waits 4 s for a stream without a leader, and leaves it out.
  const isWhole = target.status.groups.value.every(({ leader }) => leader !== null);
  const listed = isWhole ? await listStreams(target).catch(() => null) : null;
  return copiersOf(origin, listed ?? polled().map((config) => ({ config, state: null })));
}

async function listStreams({ run }: Target): Promise<Listed[]> {
  const all: Listed[] = [];
  for (;;) {
    const page = Page.parse(await run.account.api.listStreams({ request: 'the streams' }, { offset: all.length }));
    all.push(...(page.streams ?? []));
    if (!page.streams?.length || all.length >= page.total) return all;
  }
}
