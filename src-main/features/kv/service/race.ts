import { setTimeout as delay } from 'node:timers/promises';
import { isJetlabError } from '#basics/errors/errors.ts';
import { readFromLeader } from '#features/bucket/service/read-message.ts';
import type { OutputOf } from '#features/contracts.ts';
import { writeSubject, type BucketInfo } from './bucket-info.ts';
import { putEntry, type KeyTools } from './entries.ts';

type Step = OutputOf<'kv.race'>['steps'][number];

const MAX_TRIES = 3;
/** The limits for polling until a write is visible. A write takes milliseconds, or seconds during an election. */
const MAX_POLLS = 400;
const POLL_MS = 25;

/**
 * Demonstrates a write conflict. Two clients add one to a counter at the same time: both read, then both write. If the
 * writes carry the expected revision, the server refuses the second write, and that client reads again. Otherwise one
 * of the two additions is lost. The writes are not simulated, so they change the bucket.
 */
export async function raceForKey(
  tools: KeyTools,
  bucketInfo: BucketInfo,
  { key, guarded }: { key: string; guarded: boolean },
): Promise<OutputOf<'kv.race'>> {
  const subject = writeSubject(bucketInfo, key);
  await putEntry(tools, bucketInfo, { key, value: bytes('0'), expect: { at: 'any' } });
  const beganAt = performance.now();
  const steps: Step[] = [];
  const note = (step: Omit<Step, 'atMs'>) => void steps.push({ atMs: round(performance.now() - beganAt), ...step });
  const read = async (writer: 'A' | 'B', behind = 0) => {
    let found = await readFromLeader(tools.account, bucketInfo.stream, { last_by_subj: subject });
    // Wait until the first write is visible to reads. The leader can refuse the second write before a quorum has stored
    // the first, but reads return the first write only once a quorum has stored it.
    for (let tries = 0; (found?.seq ?? 0) <= behind && tries < MAX_POLLS; tries += 1) {
      await delay(POLL_MS);
      found = await readFromLeader(tools.account, bucketInfo.stream, { last_by_subj: subject });
    }
    const value = Buffer.from(found?.data ?? []).toString('utf8');
    note({
      writer,
      does: 'read',
      revision: found?.seq ?? 0,
      value,
      words: `reads ${value} at revision ${found?.seq ?? 0}`,
    });
    return { revision: found?.seq ?? 0, value };
  };
  const write = async (writer: 'A' | 'B', base: { revision: number; value: string }): Promise<boolean> => {
    const value = String(Number(base.value) + 1);
    const expect = guarded ? ({ at: 'revision', revision: base.revision } as const) : ({ at: 'any' } as const);
    const words = guarded
      ? `sends ${value}, only if the revision is still ${base.revision}`
      : `sends ${value}, without a condition`;
    note({ writer, does: 'send', revision: base.revision, value, words });
    try {
      const { revision } = await putEntry(tools, bucketInfo, { key, value: bytes(value), expect });
      note({ writer, does: 'stored', revision, value, words: `stored as revision ${revision}` });
      return true;
    } catch (error) {
      if (!isJetlabError(error, 'revision-conflict')) throw error;
      const actual = error.details.actual ?? 0;
      note({ writer, does: 'refused', revision: actual, value, words: String(error.cause) });
      return false;
    }
  };
  // Both clients read before either writes. This creates the race.
  const bases = { A: await read('A'), B: await read('B') };
  const run = async (writer: 'A' | 'B') => {
    let base = bases[writer];
    for (let tries = 0; tries < MAX_TRIES; tries += 1) {
      if (await write(writer, base)) return;
      base = await read(writer, base.revision);
    }
  };
  await Promise.all([run('A'), run('B')]);
  const end = await readFromLeader(tools.account, bucketInfo.stream, { last_by_subj: subject });
  const finalValue = Buffer.from(end?.data ?? []).toString('utf8');
  return { steps, finalValue, lostUpdate: finalValue !== '2' };
}

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const round = (ms: number): number => Math.round(ms * 100) / 100;
