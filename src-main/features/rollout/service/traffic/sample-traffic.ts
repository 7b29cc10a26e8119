import { setTimeout as delay } from 'node:timers/promises';
import { isBucketStream } from '#domain/stream/bucket-stream.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import type { TargetSession } from '#features/target/service/target.ts';
import type { SeenSubject } from '../../model/discover.ts';
import { isRelay } from '../../model/rename/relay.ts';
import { TrafficSample } from './traffic-sample.ts';

/** Maximum number of subjects read from each stream. The API returns at most 100,000. */
const SUBJECTS_OF_STREAM = 20_000;
const SUBJECTS_IN_ALL = 100_000;
const TIMEOUT_MS = 3_000;

/** Collects the subjects of stored messages, and of the messages that are published during a few seconds. */
export async function sampleTraffic(
  run: TargetSession,
  live: LiveAssets,
  seconds: number,
): Promise<{ seen: SeenSubject[]; messages: number }> {
  const stored = await allStoredSubjects(run, live);
  const seen = new Map(stored.map((subject): [string, SeenSubject] => [subject, { subject, perSecond: 0, size: 0 }]));
  if (seconds === 0) return { seen: [...seen.values()], messages: 0 };
  const sample = new TrafficSample(run.account.pick('the traffic'));
  try {
    await delay(seconds * 1_000, undefined, { signal: run.over.signal });
    const { subjects, messages, share } = sample.take();
    for (const [subject, { messages: count, bytes }] of subjects) {
      const perSecond = count / seconds / (share || 1);
      seen.set(subject, { subject, perSecond, size: Math.round(bytes / count) });
    }
    return { seen: [...seen.values()], messages };
  } finally {
    sample.close();
  }
}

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
