import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { isSlip } from '#basics/subject/near-miss.ts';
import { mayPublish } from '#basics/subject/permission.ts';
import { checkSubject, describeSubjectProblem, hasWildcard, subjectMatches } from '#basics/subject/subject.ts';
import { mapSubject } from '#basics/subject/transform/mapping.ts';
import { isAssetName } from '#features/config/model/stream/checks/identity.ts';
import { countKeysOfStream } from '#features/kv/service/count-keys.ts';
import { headerBlockBytes, serverHeaders, unknownHeaders } from '#features/message/model/server-headers.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import { accountFacts } from '#features/target/service/account-facts.ts';
import { hasNoJetStream } from '#features/target/service/find-streams.ts';
import { holdings } from '#features/target/service/node-answers.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { userInfo } from '#platform/nats/user-info.ts';
import type { Listener } from '../model/clients.ts';
import type { PublishCase } from '../model/publish/case.ts';
import { predictPublish } from '../model/publish/predict.ts';
import { streamNameFor } from '../model/publish/routing-checks.ts';
import { listenersOn } from './clients.ts';
import { deletedStreamOn } from './deleted-stream.ts';
import { meantStream } from './meant-stream.ts';
import { lifetimeOf, readCalls } from './read-calls.ts';
import { mayCrossLeaf } from './read-stored.ts';
import { refusals } from './refusals.ts';
import { ALL_MS, ANSWER_MS, optional } from './servers.ts';
import type { Sources } from './sources.ts';
import { quotasOf } from './storage-use.ts';
import { takenBy, type StreamSources } from './taken-stream.ts';

const MAX_NEAR = 3;
/** The server's error codes for a full account, server or stream. */
const NO_SPACE = new Set([10002, 10023, 10077]);
/**
 * The maximum age of a permission violation on an inbox that the diagnosis considers. An older one is unlikely to
 * belong to a current publisher.
 */
const RECENT_MS = 600_000;
interface Asked {
  subject: string;
  size: number | null;
  headers: readonly (readonly [string, string])[];
}

/** Reads everything that decides whether a message on the subject is stored. */
export async function publishCase(options: Sources, { subject, size, headers }: Asked): Promise<PublishCase> {
  requireOneSubject(subject);
  const until = performance.now() + ALL_MS;
  const { account, edges = new Map<string, AccountSession>() } = options.target.run;
  const here = { ...options, account };
  const minor = minorOf(options.target.status.program?.version);
  // Keep only the headers that the servers act on. The others do not matter, and may be secret.
  const reported = serverHeaders(headers, minor);
  const expected = reported['Nats-Expected-Stream'];
  const [routes, listeners, denied, facts, mirror, maxPayload, user] = await Promise.all([
    options.extras
      ? targetsOf(here, subject, options.extras.present.mappings).catch((error: unknown) =>
          unansweredBy(error, reported),
        )
      : null,
    listenersOn(options.target, subject),
    options.log && options.extras ? refusals(options.log, options.extras.present) : null,
    optional(accountFacts(account), null),
    mirrorOf(options, expected === undefined ? [subject] : [subject, expected]),
    account.messageLimit(account.pick('the limits of a server'), size ?? 0),
    options.isOwn ? null : userInfo(account.pick('the permissions'), ANSWER_MS),
  ]);
  const mapped = Array.isArray(routes) ? routes : null;
  const to = mapped?.find(({ stream }) => stream !== null)?.subject ?? subject;
  const taker: Taker =
    routes === null || Array.isArray(routes) ? await takerOf(here, { mapped, subject: to, until }, reported) : routes;
  const isUntaken = taker.stream === null && taker.unread === undefined && taker.unanswered === undefined;
  const others = isUntaken ? await allStreams(options) : [];
  const deleted = isUntaken ? await deletedStreamOn(options.past, subject, others) : undefined;
  const { meant, created = '' } = (isUntaken && (await optional(meantStream(options, to, others), null))) || {};
  const own = taker.stream?.config.name ?? meant?.config.name;
  const calls =
    own &&
    (await readCalls(options.target, {
      ...lifetimeOf(own, created || createdOf(options, own)),
      subjects: [subject],
      consumers: [],
    }));
  const now = Date.now();
  const found: PublishCase = {
    kind: 'publish',
    subject,
    mapped,
    size,
    headers: reported,
    ...(unknownHeaders(headers).length > 0 && { unknownHeaders: unknownHeaders(headers) }),
    headerBytes: headerBlockBytes(headers),
    minor,
    now,
    maxPayload,
    ...(mayCrossLeaf(account) && { isRelayed: true }),
    receivers: listeners && countReceivers(listeners),
    nearest: nearSubjects(others, subject),
    ...(isUntaken && { isNameTaken: others.some(({ name }) => name === streamNameFor(subject)) }),
    ...(deleted && { deleted }),
    ...(meant && { meant }),
    ...(calls && { calls }),
    mirror,
    denied:
      denied?.filter(
        (item) => item.subject === subject || (item.subject.startsWith('_INBOX') && item.at > now - RECENT_MS),
      ) ?? null,
    ...(user?.permissions && !mayPublish(user.permissions, subject).allowed && { isDeniedToLogin: true }),
    account: facts && quotasOf(facts),
    limits: options.target.run.limits,
    ...taker,
    edges: (
      await Promise.all([...edges].map((edge) => atEdge(options, edge, { subject: to, until, headers: reported })))
    ).flat(),
  };
  return withKeyCounts(account, found);
}

/** When a stream was created, by the last poll. A stream that is newer than that counts as created now. */
function createdOf({ target }: Sources, stream: string): string {
  return holdings(target.watch.answers).get(stream)?.[0]?.detail.created ?? new Date().toISOString();
}

type Taker = Pick<PublishCase, 'stream' | 'unread' | 'unanswered'>;

/**
 * Finds and reads the stream that captures the subject, or returns the reason why that failed.
 *
 * @throws JetlabError instead of returning the reason, if the message has `Nats-Expected-Last-Msg-Id`. A wrong id can
 *   break a stream permanently, so Jetlab must not send such a message unchecked
 */
async function takerOf(
  here: StreamSources,
  { mapped, subject, until }: Pick<PublishCase, 'mapped' | 'subject'> & { until: number },
  headers: Record<string, string>,
): Promise<Taker> {
  let name = mapped?.find(({ stream }) => stream !== null)?.stream ?? null;
  try {
    if (mapped === null) name = await capturingStream(here, subject);
    const stream = name === null ? null : await takenBy(here, { name, subject, until }, headers);
    // Ignore a stream without subjects, such as a mirror: the server lists it if its name equals the subject, but it
    // accepts no publishes.
    return { stream: stream?.isUp && !stream.config.subjects?.length ? null : stream };
  } catch (error) {
    if (!isJetlabError(error, 'not-permitted')) return unansweredBy(error, headers);
    if ('Nats-Expected-Last-Msg-Id' in headers) throw error;
    return { stream: null, unread: { request: error.details.subject, stream: name } };
  }
}

/**
 * Returns the result `unanswered` for an error that means that the server cannot reach a meta leader. Rethrows any
 * other error, and every error for a message with `Nats-Expected-Last-Msg-Id`.
 */
function unansweredBy(error: unknown, headers: Record<string, string>): Taker {
  const isSilent =
    isJetlabError(error, 'jetstream-unavailable') ||
    isJetlabError(error, 'no-leader') ||
    isJetlabError(error, 'server-timeout');
  if (!isSilent || hasNoJetStream(error) || 'Nats-Expected-Last-Msg-Id' in headers) throw error;
  return { stream: null, unanswered: error.message };
}

/**
 * Counts the subscribers that are the user's clients. Returns `null` if there are none but a leaf node subscribes,
 * because clients may then be behind that leaf node.
 */
function countReceivers(listeners: readonly Listener[]): number | null {
  const own = listeners.filter(({ name, isLeaf }) => !isLeaf && !name?.startsWith('jetlab-'));
  const { size } = new Set(own.map(({ node, cid }) => `${node} ${cid}`));
  return size === 0 && listeners.some(({ isLeaf }) => isLeaf) ? null : size;
}

/**
 * Adds the key counts of a key-value bucket. Counting reads the whole bucket, so it is done only for a bucket that is
 * full.
 */
async function withKeyCounts(account: AccountSession, found: PublishCase): Promise<PublishCase> {
  const { stream } = found;
  if (stream === null) return found;
  const outcome = predictPublish(found);
  if (outcome.at !== 'refused' || !NO_SPACE.has(outcome.code)) return found;
  const keyCounts = await countKeysOfStream(account, stream.config);
  return keyCounts === null ? found : { ...found, stream: { ...stream, keyCounts } };
}

/** Returns the minor version, such as 15 for `2.15.1`; `null` if it is not known. */
function minorOf(version = ''): number | null {
  const [major, minor] = version.replace(/^v/, '').split('.').map(Number);
  if (major === undefined || minor === undefined || Number.isNaN(minor)) return null;
  return major > 2 ? Infinity : minor;
}

function requireOneSubject(subject: string): void {
  const [wrong] = checkSubject(subject);
  const problem = wrong
    ? describeSubjectProblem(wrong).replace(/\.$/, '')
    : hasWildcard(subject)
      ? 'a message has one subject, without wildcards'
      : null;
  if (problem !== null) throw natsError('invalid-config', { field: 'subject', reason: problem });
}

/**
 * Reads the stream of an edge that captures the subject, if any. The leaf connection carries the message to that stream
 * too.
 */
async function atEdge(
  options: Sources,
  [edge, account]: readonly [string, AccountSession],
  { subject, until, headers }: { subject: string; until: number; headers: Record<string, string> },
): Promise<PublishCase['edges']> {
  const there = { target: options.target, streams: () => [], account };
  const name = await optional(capturingStream(there, subject), null);
  return name === null ? [] : [{ edge, stream: await takenBy(there, { name, subject, until }, headers) }];
}

/**
 * Returns the name of the stream that captures the subject. If the request fails, as it does without a meta leader,
 * uses Jetlab's last known list of streams.
 */
async function capturingStream({ account, streams }: StreamSources, subject: string): Promise<string | null> {
  const context = { request: 'the names of streams', timeoutMs: ANSWER_MS };
  const ask = async (): Promise<string | null> => {
    const answer = await account.api.streamNames(context, { subject });
    const names: unknown[] = Array.isArray(answer['streams']) ? answer['streams'] : [];
    // The server also lists a stream without subjects whose name is the subject.
    const name = names.find((listed) => listed !== subject) ?? names[0];
    return typeof name === 'string' ? name : null;
  };
  try {
    // Try twice, because the meta leader may learn of a new stream a moment after its creator does.
    return (await ask()) ?? (await ask());
  } catch (error) {
    const known = streams().find(({ subjects }) => subjects.some((candidate) => subjectMatches(subject, candidate)));
    if (known === undefined) throw error;
    return known.name;
  }
}

async function targetsOf(options: StreamSources, subject: string, mappings: Parameters<typeof mapSubject>[0]) {
  return Promise.all(
    mapSubject(mappings, subject).map(async ({ subject: to, share }) => ({
      subject: to,
      share,
      stream: to === null ? null : await capturingStream(options, to),
    })),
  );
}

/**
 * Finds a mirror with one of these names. A mirror has no subjects, so a publisher may wrongly use its name as the
 * subject.
 */
async function mirrorOf({ target }: Sources, names: readonly string[]): Promise<PublishCase['mirror']> {
  for (const name of names.filter(isAssetName)) {
    const context = { request: `the state of ${name}`, stream: name, timeoutMs: ANSWER_MS };
    const info = await target.run.account.api.streamInfo(name, context).catch(() => null);
    const origin = info === null ? undefined : streamDetail(info).config.mirror?.name;
    if (origin !== undefined) return { name, origin };
  }
  return null;
}

type Listed = readonly { name: string; subjects?: string[] | null | undefined }[];

/** The streams of the account. Only the first page of a long list is read. */
function allStreams({ target, streams }: Sources): Promise<Listed> {
  const context = { request: 'the streams', timeoutMs: ANSWER_MS };
  return target.run.account.api
    .listStreams(context)
    .then(({ streams: found }): Listed => (Array.isArray(found) ? found.map((item) => streamDetail(item).config) : []))
    // Fall back to the last known list. The request can time out, because the servers wait for streams without a
    // leader.
    .catch(() => streams());
}

/** Stream subjects that differ from this subject by a typo. */
function nearSubjects(listed: Listed, subject: string): PublishCase['nearest'] {
  return listed
    .flatMap(({ name, subjects }) => (subjects ?? []).map((own) => ({ stream: name, subject: own })))
    .filter((item) => isSlip(subject, item.subject))
    .slice(0, MAX_NEAR);
}
