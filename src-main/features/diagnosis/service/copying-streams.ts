import { streamDetail } from '#features/stream/service/stream-info.ts';
import { findStreams } from '#features/target/service/find-streams.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { copiesOf, type CopyingStream } from '../model/copied-by.ts';

/**
 * Finds the streams of the account that mirror or source `origin`. Their configurations are the only sign of them,
 * because a server can hide their consumers. Returns `null` unless it could read all streams.
 */
export async function copyingStreams(account: AccountSession, origin: string): Promise<CopyingStream[] | null> {
  const { infos, missing, problem } = await findStreams(account);
  if (missing.length > 0 || problem !== null) return null;
  const configs = infos.map((info) => streamDetail(info).config);
  return copiesOf(origin, configs);
}
