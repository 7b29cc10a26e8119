import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { readBatch } from '#features/message/service/direct-get.ts';
import { readFromLeader } from '#features/message/service/leader-get.ts';
import type { DirectQuery, StoredMessage } from '#features/message/service/stored-message.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { UnusedChunks } from '../model/unused-chunks.ts';
import { readMeta } from './meta.ts';
import { chunkFilter, metaFilter, nuidOf, streamOf } from './names.ts';

const INFO_MS = 8_000;
/** The number of subjects in one page of the server's response. */
const PAGE = 100_000;
const PAGE_OF_NAMES = 1_000;
const MAX_NAMED = 3;

/** Counts the chunks in a bucket for each nuid, the id that ties chunks to their object. */
async function chunkCounts(account: AccountSession, bucket: string): Promise<Map<string, number>> {
  const stream = streamOf(bucket);
  const context = { request: `the chunks in ${stream}`, stream, timeoutMs: INFO_MS };
  const counts = new Map<string, number>();
  for (let offset = 0; ; offset += PAGE) {
    const body = { subjects_filter: chunkFilter(bucket), offset };
    const info = await account.api.streamInfo(stream, context, body);
    const { subjects } = info['state'] as { subjects?: Record<string, number> | null };
    const page = Object.entries(subjects ?? {});
    for (const [subject, count] of page) counts.set(nuidOf(subject), count);
    if (page.length < PAGE) return counts;
  }
}

/**
 * Finds chunks that belong to no object of the bucket, because a client crashed during an upload or a deletion was not
 * finished.
 *
 * @param named the nuids (chunk ids) to exclude: those of existing objects, of running uploads, and of objects whose
 *   deletion can still be undone
 */
export async function findOrphans(
  account: AccountSession,
  bucket: string,
  named: ReadonlySet<string>,
): Promise<{ nuid: string; chunks: number }[]> {
  const counts = await chunkCounts(account, bucket);
  return [...counts].flatMap(([nuid, chunks]) => (named.has(nuid) ? [] : [{ nuid, chunks }]));
}

/**
 * Counts the chunks that belong to no object, including those of running uploads. It reads the names of all objects.
 */
export async function countUnusedChunks(account: AccountSession, bucket: string): Promise<UnusedChunks> {
  // Count the chunks before listing the objects. An upload that finishes in between is then listed as an object, and
  // its chunks do not count as unused.
  const counts = await chunkCounts(account, bucket);
  const all = await listEntries(account, bucket, 'leader');
  const objects = all.filter(({ deleted }) => !deleted);
  const incomplete = await confirmIncomplete(account, bucket, objects.filter(lacksChunks(counts)));
  const brokenLinks = brokenLinksIn(bucket, objects).slice(0, MAX_NAMED);
  const withExtraChunks = objects
    .flatMap(({ entry }) => ((counts.get(entry.nuid) ?? 0) > entry.chunks ? entry.name : []))
    .slice(0, MAX_NAMED);
  for (const { entry } of objects) counts.delete(entry.nuid);
  return {
    chunks: [...counts.values()].reduce((sum, count) => sum + count, 0),
    uploads: counts.size,
    objects: objects.length,
    markers: all.length - objects.length,
    objectBytes: objects.reduce((sum, { entry }) => sum + entry.size, 0),
    incomplete: { count: incomplete.length, names: incomplete.slice(0, MAX_NAMED).map(({ entry }) => entry.name) },
    ...(brokenLinks.length > 0 && { brokenLinks }),
    ...(withExtraChunks.length > 0 && { withExtraChunks }),
  };
}

/** The names of the links to an object of the same bucket that is not among `objects`. */
function brokenLinksIn(bucket: string, objects: readonly Entry[]): string[] {
  const names = new Set(objects.map(({ entry }) => entry.name));
  return objects.flatMap(({ entry: { name, link } }) =>
    link?.bucket === bucket && link.name && !names.has(link.name) ? name : [],
  );
}

function lacksChunks(counts: ReadonlyMap<string, number>): (object: Entry) => boolean {
  return ({ entry }) => (counts.get(entry.nuid) ?? 0) < entry.chunks;
}

/**
 * Reads the bucket again, and returns those of the seemingly incomplete objects (`suspects`) that still exist and still
 * lack chunks. An object that was uploaded or deleted during the first read can look incomplete by mistake.
 */
async function confirmIncomplete(account: AccountSession, bucket: string, suspects: Entry[]): Promise<Entry[]> {
  if (suspects.length === 0) return [];
  const counts = await chunkCounts(account, bucket);
  const listed = new Set((await listObjects(account, bucket)).map(({ entry }) => entry.nuid));
  return suspects.filter(lacksChunks(counts)).filter(({ entry }) => listed.has(entry.nuid));
}

/**
 * Lists the objects of a bucket, except deleted ones.
 *
 * @param from `any` also works without a leader
 */
export async function listObjects(
  account: AccountSession,
  bucket: string,
  from: 'leader' | 'any' = 'leader',
): Promise<Entry[]> {
  return (await listEntries(account, bucket, from)).filter(({ deleted }) => !deleted);
}

type Entry = NonNullable<ReturnType<typeof readMeta>>;

async function listEntries(account: AccountSession, bucket: string, from: 'leader' | 'any'): Promise<Entry[]> {
  const stream = streamOf(bucket);
  const found = new Map<string, Entry>();
  let isDirect = true;
  for (let seq = 1; ;) {
    const query = { seq, next_by_subj: metaFilter(bucket) };
    const page: StoredMessage[] | null = isDirect ? await directPage(account, stream, query, from) : null;
    isDirect = page !== null;
    const messages = page ?? [(await readFromLeader(account, stream, query)) ?? []].flat();
    for (const message of messages) {
      const meta = readMeta(bucket, { ...message, time: Date.parse(message.time) });
      if (meta) found.set(message.subject, meta);
      seq = message.seq + 1;
    }
    if (messages.length === 0) return [...found.values()];
  }
}

/** Reads a page with a direct get. Returns `null` if only the leader can answer, as without `allow_direct`. */
async function directPage(account: AccountSession, stream: string, query: DirectQuery, from: 'leader' | 'any') {
  const batch = await readBatch(account, stream, query, { count: PAGE_OF_NAMES, silenceMs: INFO_MS }).catch(
    (error: unknown) => {
      if (from === 'leader' && (isJetlabError(error, 'no-leader') || isJetlabError(error, 'not-permitted')))
        return null;
      throw error;
    },
  );
  if (batch?.isSure === false && from === 'leader') throw natsError('no-leader', { asset: stream });
  return batch?.messages ?? null;
}
