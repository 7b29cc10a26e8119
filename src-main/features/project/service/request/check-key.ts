import { isJetlabError } from '#basics/errors/errors.ts';
import type { Host } from '#features/contracts.ts';
import { subjectOfKey } from '#features/message/model/format-schema.ts';
import { compareBody } from '../../model/request/differences.ts';
import { cannotCheck, failed, held, type RequestCheck } from '../../model/request/outcome.ts';
import type { Expectation } from '../../model/request/request-file.ts';
import { textIn } from './payload-text.ts';
import type { Waits } from './step-waits.ts';
import { deletedAfter, messagesIn, streamPosition } from './stream-since.ts';

type Key = Expectation['keys'][number];
type Entry = Awaited<ReturnType<typeof lastEntryOf>>;

/** Describes a `keys` expectation as a clause, for use in a "cannot check" result. */
export const whetherKey = ({ bucket, key }: Key): string => `the key ${key} of ${bucket} is as expected`;

/** The state of a key before the step. */
export interface KeyPosition {
  /** `null` if the key has no value. */
  revision: number | null | 'unknown';
  /** The last sequence of its bucket; `null` if it was not read. */
  bucketSeq: number | null;
}

const streamOf = ({ bucket }: Key): string => `KV_${bucket}`;

/** Reads what `checkKey` compares with. */
export async function keyBefore(host: Host, wanted: Key): Promise<KeyPosition> {
  // Ignore errors: the step itself may create the bucket, and any other error recurs in `checkKey`.
  const bucket = wanted.exists ? undefined : await unlessRefused(streamPosition(host, streamOf(wanted)));
  // A key that still has a `{{…}}` field depends on the reply, so it cannot be read before the step.
  const entry = wanted.key.includes('{{') ? undefined : await unlessRefused(lastEntryOf(host, wanted));
  return { revision: entry === undefined ? 'unknown' : revisionOf(withValue(entry)), bucketSeq: bucket?.last ?? null };
}

function unlessRefused<Answer>(answer: Promise<Answer>): Promise<Answer | undefined> {
  return answer.catch((error: unknown) => {
    if (!isJetlabError(error)) throw error;
    return undefined;
  });
}

const revisionOf = (entry: Entry): number | null => entry?.revision ?? null;

/**
 * Waits until a key matches the expectation. If it already matched before the step, a service may be about to change
 * it. So it keeps watching an existing key until the step ends, and a missing key for the whole wait.
 *
 * @param ackedSeq the revision of the step's own message, if that was written to this key
 */
export async function checkKey(
  host: Host,
  wanted: Key,
  before: KeyPosition,
  waits: Waits,
  ackedSeq = 0,
): Promise<RequestCheck> {
  let newest = 0;
  const read = async () => {
    const entry = await lastEntryOf(host, wanted);
    newest = Math.max(newest, entry?.revision ?? 0);
    return withValue(entry);
  };
  const { bucket, key, exists } = wanted;
  // Fail for a key with a wildcard, such as `order.*`. It is never found, so `exists: false` would always pass.
  if (/[*>]/.test(key)) return failed(`${bucket} cannot have a key ${key}`, 'a key has no wildcards');
  if (key.startsWith(subjectOfKey(bucket, '')))
    return failed(`${key} is a subject, and no key`, `write it without ${subjectOfKey(bucket, '')}`);
  const { entry, wasMissing } = await watchKey(wanted, before.revision, waits, read);
  // In a failover, a former leader answers with an earlier state.
  if (newest < ackedSeq)
    return cannotCheck(whetherKey(wanted), `the server that answers does not have the acked revision ${ackedSeq}`);
  const check = compare(wanted, entry);
  const { bucketSeq } = before;
  if (!exists && check.isMet && wasMissing && newest > (bucketSeq ?? 0) + 1) {
    // The step still passes, because a lock that is taken and released is as expected.
    const clause =
      bucketSeq === null ? 'it was deleted, perhaps during the step' : await briefValue(host, wanted, bucketSeq);
    if (clause !== null) return { ...check, text: `${check.text} now, but ${clause}`, hasCaveat: true };
  }
  const isOld = entry?.revision === before.revision;
  return isOld ? { ...check, found: `${check.found}, and nothing has written the key since the step began` } : check;
}

async function watchKey(wanted: Key, before: KeyPosition['revision'], waits: Waits, read: () => Promise<Entry>) {
  const fits = (entry: Entry): boolean => compare(wanted, entry).isMet;
  let entry = await read();
  const first = before === 'unknown' ? revisionOf(entry) : before;
  const isChanged = (now: Entry): boolean => revisionOf(now) !== first;
  const wasMissing = first === null;
  if (!wanted.exists && wasMissing) return { entry: entry ?? (await waits.until(read, isChanged)), wasMissing };
  if (wanted.exists && fits(entry) && !isChanged(entry)) entry = await waits.holding(read, isChanged);
  return { entry: fits(entry) ? entry : await waits.until(read, fits), wasMissing };
}

/** Describes a value that came and went between two reads of a missing key; `null` if there was none. */
async function briefValue(host: Host, wanted: Key, after: number): Promise<string | null> {
  const { bucket, key } = wanted;
  const stream = streamOf(wanted);
  const now = await streamPosition(host, stream);
  for await (const { seq, headers } of messagesIn(host, { stream, after, last: now.last }, subjectOfKey(bucket, key)))
    if (!headers.some(([name]) => name === 'KV-Operation' || name === 'Nats-Marker-Reason'))
      return `had it during the step (revision ${seq})`;
  const mayHaveHad = (await deletedAfter(host, stream, after, now)) > 0;
  return mayHaveHad ? 'it was deleted during the step, and may have had a value before that' : null;
}

function compare({ bucket, key, value, exists }: Key, entry: Entry): RequestCheck {
  const [has, hasNot] = [`${bucket} has the key ${key}`, `${bucket} has no key ${key}`];
  if (entry === null) return (exists ? failed : held)(hasNot, 'it has no value');
  if (!exists) return failed(`${has}, and should not`, `revision ${entry.revision}`);
  if (value === undefined) return held(has, `revision ${entry.revision}`);
  return compareBody(`The key ${key} of ${bucket}`, value, textIn(entry.value));
}

async function lastEntryOf(host: Host, { bucket, key }: Key) {
  const { entry } = await host.call('kv.get', { bucket, key, from: 'leader' });
  return entry;
}

function withValue(entry: Entry): Entry {
  return entry?.operation === 'put' ? entry : null;
}
