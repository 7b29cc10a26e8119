import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import type { TargetSession } from '#features/target/service/target.ts';
import { isRelay } from '../../model/rename/relay.ts';

/** Maximum number of subjects read from each stream. The API returns at most 100,000. */
const SUBJECTS_OF_STREAM = 20_000;
const SUBJECTS_IN_ALL = 100_000;
const TIMEOUT_MS = 3_000;

/**
 * Returns the subjects of the messages stored in the streams, including subjects that have not been used for a long
 * time.
 */
export async function allStoredSubjects(run: TargetSession, live: LiveAssets): Promise<string[]> {
  const found: string[] = [];
  for (const { name } of live.streams) {
    // Stop at the overall limit, because listing very many subjects would keep a stream's leader busy.
    if (isBucketStream(name) || isRelay(name) || found.length >= SUBJECTS_IN_ALL) continue;
    found.push(...(await storedSubjects(run, name)));
  }
  return found;
}

async function storedSubjects(run: TargetSession, stream: string): Promise<string[]> {
  const context = { request: `the subjects of ${stream}`, stream, timeoutMs: TIMEOUT_MS };
  try {
    const plain = await run.account.api.streamInfo(stream, context);
    const count = Number((plain['state'] as { num_subjects?: number } | undefined)?.num_subjects ?? 0);
    if (count === 0 || count > SUBJECTS_OF_STREAM) return [];
    const listed = await run.account.api.streamInfo(stream, context, { subjects_filter: '>' });
    return Object.keys((listed['state'] as { subjects?: Record<string, number> } | undefined)?.subjects ?? {});
  } catch {
    return [];
  }
}
