import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { EXPECTED_REVISION, storeAcked, type Write } from '#features/bucket/service/acked-write.ts';
import {
  readDirect,
  readDirectBatch,
  readFromLeader,
  type AnsweredBy,
  type MessageQuery,
  type StoredMessage,
} from '#features/bucket/service/read-message.ts';
import type { InputOf, OutputOf } from '#features/contracts.ts';
import { ttlHeader } from '#features/message/model/ttl.ts';
import { headerValue } from '#features/message/service/message-headers.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { kvError } from '../model/errors.ts';
import type { KvExpect, KvReadSource, KvRevision } from '../model/kv-entry.ts';
import { existingSubject, readSubject, writeSubject, type BucketInfo } from './bucket-info.ts';
import { entryOf, operationOf, revisionOf, type StoredValue } from './kv-message.ts';

/** What is needed to read and write single keys. */
export interface KeyTools {
  account: AccountSession;
  leaderOf(stream: string): NodeName | null;
}

const MAX_HISTORY = 1_000;
const DIRECT_OFF = 'this bucket does not allow direct reads';

/**
 * Reads one revision of a key, by default the newest.
 *
 * @throws JetlabError `key-illegal`; `server-timeout` if no server can answer
 */
export async function getEntry(
  tools: KeyTools,
  bucketInfo: BucketInfo,
  { key, revision, from }: { key: string; revision?: number | undefined; from: 'any' | 'leader' },
): Promise<OutputOf<'kv.get'>> {
  const subject = readSubject(bucketInfo, key);
  const query = revision === undefined ? { last_by_subj: subject } : { seq: revision };
  const { message, source } = await readOne(tools, bucketInfo, query, from);
  // Check the subject, because a revision is a sequence of the whole bucket and can belong to another key.
  const entry = message !== null && message.subject === subject ? entryOf(message, bucketInfo.prefix) : null;
  return { entry, source };
}

async function readOne(
  { account, leaderOf }: KeyTools,
  bucketInfo: BucketInfo,
  query: MessageQuery,
  from: 'any' | 'leader',
): Promise<{ message: StoredMessage | null; source: KvReadSource }> {
  const leader = leaderOf(bucketInfo.stream);
  const askLeader = async (because?: string) => ({
    message: await readFromLeader(account, bucketInfo.stream, query),
    source: { via: 'leader' as const, node: leader, leader, because },
  });
  if (from === 'leader') return askLeader();
  if (!bucketInfo.config.allowDirect) return askLeader(DIRECT_OFF);
  try {
    const { message, ...by } = await readDirect(account, bucketInfo.stream, query);
    return { message, source: sourceOf(by, leader) };
  } catch (error) {
    if (isJetlabError(error, 'no-leader')) return askLeader('no replica answers direct reads');
    throw error;
  }
}

function sourceOf({ by, node }: AnsweredBy, leader: NodeName | null): KvReadSource {
  return by === 'replica'
    ? { via: 'direct', node, leader }
    : { via: 'leader', node: leader, leader, because: 'no replica could say it for sure' };
}

/** The stored revisions of a key, newest first. */
export async function readHistory(
  tools: KeyTools,
  bucketInfo: BucketInfo,
  { key, from }: { key: string; from: 'any' | 'leader' },
): Promise<OutputOf<'kv.history'>> {
  const subject = readSubject(bucketInfo, key);
  const leader = tools.leaderOf(bucketInfo.stream);
  const revisions: KvRevision[] = [];
  const take = (message: StoredMessage) => void revisions.push(revisionOf(message, bucketInfo.prefix));
  let isWhole = true;
  let source: KvReadSource = { via: 'leader', node: leader, leader };
  if (from === 'any' && bucketInfo.config.allowDirect) {
    let seq = 1;
    for (;;) {
      const query = { seq, next_by_subj: subject, batch: MAX_HISTORY - revisions.length, max_bytes: 8_000_000 };
      const read = await readDirectBatch(tools.account, bucketInfo.stream, query, take);
      if (read.lastSeq > 0 || seq === 1) source = sourceOf(read, leader);
      isWhole = !read.hasMore;
      if (!read.hasMore || revisions.length >= MAX_HISTORY || read.lastSeq < seq) break;
      seq = read.lastSeq + 1;
    }
  } else {
    let seq = 1;
    for (;;) {
      const message = await readFromLeader(tools.account, bucketInfo.stream, { seq, next_by_subj: subject });
      if (message === null) break;
      take(message);
      seq = message.seq + 1;
      isWhole = revisions.length < MAX_HISTORY;
      if (!isWhole) break;
    }
    if (from === 'any') source = { ...source, because: DIRECT_OFF };
  }
  return { revisions: revisions.toReversed(), isWhole, source };
}

/**
 * Writes the value of a key if the condition `expect` holds.
 *
 * @throws JetlabError `key-illegal`, `read-only-bucket`, `revision-conflict`, `value-too-large`, `ttl-not-allowed`, and
 * the errors of a write
 */
export async function putEntry(
  { account }: KeyTools,
  bucketInfo: BucketInfo,
  input: Pick<InputOf<'kv.put'>, 'key' | 'expect' | 'writeId'> & StoredValue,
): Promise<OutputOf<'kv.put'>> {
  const write = {
    subject: writeSubject(bucketInfo, input.key),
    stream: bucketInfo.stream,
    payload: input.value,
    headers: {
      ...input.headers,
      ...(input.ttl === undefined ? {} : { 'Nats-TTL': ttlHeader(input.ttl) }),
      ...(input.writeId === undefined ? {} : { 'Nats-Msg-Id': input.writeId }),
    },
    request: `the write of ${input.key}`,
  };
  try {
    const { seq, isRepeat } = await storeExpecting(account, bucketInfo, write, input.expect);
    return { revision: seq, isRepeat };
  } catch (error) {
    throw ttlRefusal(error, bucketInfo) ?? fullRefusal(error, bucketInfo) ?? error;
  }
}

/**
 * Writes a value if the condition `expect` holds. For `absent`, it first expects sequence 0 (the key never existed). If
 * the key turns out to have a delete marker, it retries with the marker's revision.
 *
 * A revision conflict counts as success if an earlier attempt of the same write was stored and only its ack was lost.
 * Such a conflict occurs with one replica, where the server checks the revision before it detects the duplicate.
 */
async function storeExpecting(account: AccountSession, bucketInfo: BucketInfo, write: Write, expect: KvExpect) {
  const guarded = (revision: number) =>
    storeAcked(account, { ...write, headers: { ...write.headers, [EXPECTED_REVISION]: String(revision) } });
  if (expect.at === 'any') return storeAcked(account, write);
  try {
    return await guarded(expect.at === 'revision' ? expect.revision : 0);
  } catch (error) {
    if (!isJetlabError(error, 'revision-conflict')) throw error;
    const last = await readFromLeader(account, bucketInfo.stream, { last_by_subj: write.subject });
    const id = write.headers['Nats-Msg-Id'];
    if (last !== null && id !== undefined && headerValue(last.headers, 'Nats-Msg-Id') === id)
      return { seq: last.seq, isRepeat: true };
    const isGone = last !== null && operationOf(last.headers) !== 'put';
    if (expect.at === 'revision' || !isGone) throw error;
    return guarded(last.seq);
  }
}

function ttlRefusal(error: unknown, bucketInfo: BucketInfo): JetlabError | null {
  if (!isJetlabError(error, 'server-refused')) return null;
  const { serverCode, description } = error.details;
  if (serverCode !== 10165 && serverCode !== 10166) return null;
  return kvError(
    'ttl-not-allowed',
    { bucket: bucketInfo.bucket, reason: description },
    { cause: `${description} (${serverCode})` },
  );
}

function fullRefusal(error: unknown, { bucket, config }: BucketInfo): JetlabError | null {
  if (!isJetlabError(error, 'resources-exhausted') || error.details.description !== 'maximum bytes exceeded')
    return null;
  // If Jetlab knows no size limit for the bucket, keep the server's own error. Jetlab's list of buckets may not show a
  // newly set limit yet.
  if (config.maxBytes <= 0) return null;
  const cause = `${error.details.description} (10077)`;
  return kvError('bucket-full', { bucket, limit: config.maxBytes, used: null, needed: null }, { cause });
}

/** Writes a delete or purge marker for a key. A purge marker also deletes every earlier revision. */
export async function markEntry(
  { account }: KeyTools,
  bucketInfo: BucketInfo,
  input: {
    key: string;
    how: 'delete' | 'purge';
    expect: KvExpect;
    ttl?: string | undefined;
    writeId?: string | undefined;
  },
): Promise<{ revision: number; isRepeat: boolean }> {
  const subject = existingSubject(bucketInfo, input.key);
  const headers = {
    'KV-Operation': input.how === 'delete' ? 'DEL' : 'PURGE',
    ...(input.how === 'purge' ? { 'Nats-Rollup': 'sub' } : {}),
    ...(input.ttl === undefined ? {} : { 'Nats-TTL': ttlHeader(input.ttl) }),
    ...(input.writeId === undefined ? {} : { 'Nats-Msg-Id': input.writeId }),
  };
  const request = `the ${input.how} of ${input.key}`;
  const write = { subject, stream: bucketInfo.stream, payload: NOTHING, headers, request };
  try {
    const stored = await storeExpecting(account, bucketInfo, write, input.expect);
    return { revision: stored.seq, isRepeat: stored.isRepeat };
  } catch (error) {
    throw ttlRefusal(error, bucketInfo) ?? error;
  }
}

const NOTHING = new Uint8Array(0);

/** How many messages the stream has for one key. */
export async function countRevisions({ account }: KeyTools, bucketInfo: BucketInfo, key: string): Promise<number> {
  const subject = readSubject(bucketInfo, key);
  const context = { request: `the revisions of ${key}`, stream: bucketInfo.stream };
  const body = { subjects_filter: subject };
  const info = await account.api.streamInfo(bucketInfo.stream, context, body);
  const { subjects } = (info['state'] ?? {}) as { subjects?: Record<string, number> };
  return subjects?.[subject] ?? 0;
}

/**
 * Finds out whether a write was stored: searches the key's revisions on the leader for the write's id, newest first.
 */
export async function fateOf(
  tools: KeyTools,
  bucketInfo: BucketInfo,
  key: string,
  writeId: string,
): Promise<OutputOf<'kv.fate'>> {
  const subject = readSubject(bucketInfo, key);
  const newest = await readFromLeader(tools.account, bucketInfo.stream, { last_by_subj: subject });
  let seq = 1;
  if (newest && headerValue(newest.headers, 'Nats-Msg-Id') === writeId) return { stored: true, revision: newest.seq };
  for (let tries = 0; tries < MAX_HISTORY && newest !== null; tries += 1) {
    const message = await readFromLeader(tools.account, bucketInfo.stream, { seq, next_by_subj: subject });
    if (message === null) break;
    if (headerValue(message.headers, 'Nats-Msg-Id') === writeId) return { stored: true, revision: message.seq };
    seq = message.seq + 1;
  }
  return { stored: false, revision: null };
}
