import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import { findStreams } from '#features/target/service/find-streams.ts';
import { bestOf, holdings } from '#features/target/service/node-answers.ts';
import type { Target } from '#features/target/service/target.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { copiesOf, type CopyingStream } from '../model/copied-by.ts';
import { directMirrorsOf, type DirectMirror } from '../model/direct-mirrors.ts';
import { republishingTo, type RepublishingStream } from '../model/republished-by.ts';

/**
 * Finds the streams of the account that mirror or source `origin`. Their configurations are the only sign of them,
 * because a server can hide their consumers. Returns `null` if it found none, but could not read all streams.
 */
export function copyingStreams(account: AccountSession, origin: string): Promise<CopyingStream[] | null> {
  return findAmongStreams(account, (configs) => copiesOf(origin, configs));
}

/**
 * Finds the streams of the account that republish to the subjects of `stream`. Returns `null` if it found none, but
 * could not read all streams.
 */
export async function republishingStreams(target: Target, stream: StreamConfig): Promise<RepublishingStream[] | null> {
  if (!stream.subjects?.length) return [];
  return findAmongPolled(target, (configs) => republishingTo(stream, configs));
}

/** Like `republishingStreams`, for the mirrors that answer the direct gets of `stream`. */
export async function directMirrors(target: Target, stream: StreamConfig): Promise<DirectMirror[] | null> {
  return stream.allow_direct ? findAmongPolled(target, (configs) => directMirrorsOf(stream, configs)) : [];
}

async function findAmongPolled<T>({ watch, run }: Target, find: (configs: StreamConfig[]) => T[]): Promise<T[] | null> {
  if (watch.apartMs !== undefined) return findAmongStreams(run.account, find);
  // Listing all streams is costly for the servers, so use the last poll where polls are frequent, as in the lab.
  const polled = [...holdings(watch.answers).values()].flatMap(
    (held) => StreamConfig.safeParse(bestOf(held, null)?.detail.config).data ?? [],
  );
  return find(polled);
}

async function findAmongStreams<T>(
  account: AccountSession,
  find: (configs: StreamConfig[]) => T[],
): Promise<T[] | null> {
  const { infos, missing, problem } = await findStreams(account);
  const found = find(infos.map((info) => streamDetail(info).config));
  return found.length > 0 || (missing.length === 0 && problem === null) ? found : null;
}
