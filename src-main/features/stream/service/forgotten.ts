import type { TargetSession } from '#features/target/service/target.ts';
import type { StreamDetail } from '../model/stream.ts';

/**
 * For a memory stream whose last sequence is 0, returns the start time of its server, because any earlier messages were
 * lost at that time. Returns `null` for any other stream, and if the server does not report the time.
 */
export async function forgottenAt(
  run: Pick<TargetSession, 'monitorOf'>,
  { config, state, cluster: { leader } }: StreamDetail,
): Promise<number | null> {
  if (config.storage !== 'memory' || state.last_seq > 0 || leader === null) return null;
  const varz = await run
    .monitorOf(leader)
    ?.varz()
    .catch(() => null);
  return varz ? Date.parse(varz.start) : null;
}
