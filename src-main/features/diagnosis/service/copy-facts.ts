import { isJetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { StreamSource } from '#basics/nats/stream-config/schema.ts';
import { storedSubjects } from '#basics/subject/stored-subjects.ts';
import { copiedAs } from '#features/consumer/model/republish.ts';
import type { DirectQuery, StoredMessage } from '#features/message/service/stored-message.ts';
import { COPY_LATE_MS, originsIn, ownFacts, type CopyFacts } from '#features/stream/model/copy-facts.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { streamDetail } from '#features/stream/service/stream-info.ts';
import { readStored, type Servers } from './read-stored.ts';
import { ANSWER_MS, optional } from './servers.ts';
import { checkSourceStart, originSeqOf, SKEW_MS } from './source-start.ts';

const MAX_ORIGINS = 10;
const MAX_FILTERS = 10;
/** How many of a stream's newest messages to read when looking for the last one that it sourced from a given origin. */
const MAX_READ = 20;

/**
 * Compares a stream with each origin that it mirrors or sources. Each origin is read after the stream, so if a mirror
 * seems to be ahead of its origin, that is not an effect of timing. Never rejects: facts that the servers do not report
 * are unknown.
 */
export function copyFacts(account: Servers, copy: StreamDetail): Promise<CopyFacts[]> {
  const reports = [copy.mirror ?? [], copy.sources].flat();
  return Promise.all(
    originsIn(copy.config).map(async (from, at): Promise<CopyFacts> => {
      const own = ownFacts(copy.config, from, reports);
      const unread = { ...own, position: own.isMirror ? copy.state.last_seq : null, lacks: null };
      if (at >= MAX_ORIGINS)
        return { ...unread, origin: { at: 'unknown', because: `Jetlab asks only ${MAX_ORIGINS} origins` } };
      try {
        return { ...own, ...(await compared(account, copy, from, own)) };
      } catch (error) {
        if (isJetlabError(error, 'stream-not-found')) return { ...unread, origin: { at: 'missing' } };
        const errorText = isJetlabError(error, 'no-leader')
          ? 'no server answers: it has no leader, does not exist, or its account does not export STREAM.INFO'
          : toErrorData(error, 'The diagnosis').message.replace(/\.$/, '');
        return { ...unread, origin: { at: 'unknown', because: `Jetlab could not compare the two (${errorText})` } };
      }
    }),
  );
}

type Compared = Pick<CopyFacts, 'origin' | 'position' | 'lacks'>;
type Told = Extract<CopyFacts['origin'], { at: 'told' }>;
type Position = Pick<CopyFacts, 'position'> & Pick<Told, 'earlierSeq'>;
type Own = Pick<CopyFacts, 'isMirror' | 'filters' | 'startSeq'>;

/** Reads the origin's state, which stays in the answer even if its messages cannot be read. */
async function compared(account: Servers, copy: StreamDetail, from: StreamSource, own: Own): Promise<Compared> {
  const context = { request: `the state of ${from.name}`, stream: from.name, timeoutMs: ANSWER_MS };
  const info = await reaching(account, from).api.streamInfo(from.name, context);
  const reported = streamDetail(info);
  // Treat the origin's state as unknown if it has no leader: the replica that answered may be behind the copy.
  if (reported.cluster.leader === null && reported.cluster.replicas.length > 0)
    return {
      origin: { at: 'unknown', because: `the replica of ${from.name} that answers knows no leader` },
      position: own.isMirror ? copy.state.last_seq : null,
      lacks: null,
    };
  const { messages, first_seq, last_seq } = reported.state;
  const told: Told = {
    at: 'told',
    messages,
    first_seq,
    last_seq,
    subjects: storedSubjects(reported.config, new Map()),
    ...(Date.parse(reported.created) > Date.parse(copy.created) && {
      isYounger: true,
      createdAt: Date.parse(reported.created),
    }),
  };
  const now = Date.parse(String(info['ts'])) || Date.now();
  const origin = { from, reported, state: told, now };
  try {
    return await comparedByMessages(account, copy, origin, own);
  } catch (error) {
    if (!isJetlabError(error, 'not-permitted') && !isJetlabError(error, 'read-unsafe')) throw error;
    return comparedByCounters(account, copy, origin, own);
  }
}

interface Origin {
  from: StreamSource;
  reported: StreamDetail;
  state: Told;
  now: number;
}

/** What the origin's counters alone show about the messages that a copy lacks. */
async function comparedByCounters(
  account: Servers,
  copy: StreamDetail,
  { from, reported, state, now }: Origin,
  { isMirror, filters, startSeq }: Own,
): Promise<Compared> {
  const { messages, first_seq: first, last_seq: last, last_ts: lastAt } = reported.state;
  const { position, ...earlier } = isMirror
    ? { position: copy.state.last_seq }
    : await optional(positionOf(account, copy, from, { newest: undefined, reported }), { position: null });
  const unknown = { origin: { ...state, ...earlier }, position, lacks: null };
  if (position === null || (isMirror && mayBeOfEarlierOrigin(copy, reported))) return unknown;
  if (position >= last) return isMirror && position === last ? { ...unknown, lacks: false } : unknown;
  // A stream with several inputs can have dropped the message as a duplicate.
  const isOnlyInput = originsIn(copy.config).length + (copy.config.subjects?.length ?? 0) === 1;
  const wantsLast = isOnlyInput && filters.length === 0 && startSeq <= last && !from.opt_start_time;
  const hasLast = messages > 0 && messages === last - first + 1;
  const forMs = now - Math.max(Date.parse(lastAt), Date.parse(copy.created));
  return wantsLast && hasLast && forMs > COPY_LATE_MS ? { ...unknown, lacks: { forMs } } : unknown;
}

async function comparedByMessages(
  account: Servers,
  copy: StreamDetail,
  { from, reported, state, now }: Origin,
  { isMirror, filters, startSeq }: Own,
): Promise<Compared> {
  const there = reaching(account, from);
  const [{ created }, { messages }] = [reported, state];
  const told = { ...state, ...(isMirror && (await differenceOf([account, copy], [there, reported]))) };
  if (filters.length > MAX_FILTERS)
    return { origin: told, position: isMirror ? copy.state.last_seq : null, lacks: null };
  const read = async (query: (filter: string) => DirectQuery): Promise<StoredMessage[]> => {
    const all = await Promise.all(
      (filters.length > 0 ? filters : ['>']).map((item) => readStored(there, from.name, query(item))),
    );
    return all.flatMap((message) => message ?? []).toSorted((a, b) => a.seq - b.seq);
  };
  const newest = messages === 0 ? undefined : (await read((filter) => ({ last_by_subj: filter }))).at(-1);
  const { position, ...earlier } = isMirror
    ? { position: copy.state.last_seq }
    : await positionOf(account, copy, from, { newest, reported });
  const origin = { ...told, ...earlier, isMatched: newest !== undefined };
  const isWanted =
    newest !== undefined &&
    newest.seq >= startSeq &&
    !(Date.parse(newest.time) < Date.parse(from.opt_start_time ?? ''));
  if (!isWanted) return { origin, position, lacks: false };
  if (position !== null && position >= newest.seq) {
    if (isMirror) return { origin, position, lacks: false };
    const [oldest = newest] = await read((filter) => ({ seq: Math.max(1, startSeq), next_by_subj: filter }));
    const start = await checkSourceStart(account, copy, from, { servers: there, oldest, created });
    if (start === 'skipped') return { origin: { ...origin, differsAt: oldest.seq }, position, lacks: null };
    return { origin, position, lacks: start === 'unknown' ? null : false };
  }
  if (position === null) return { origin, position, lacks: null };
  // Find the next message that the stream should copy from the origin. If the mirror or source has `opt_start_time` and
  // has copied nothing yet, use the origin's newest message instead, because the oldest ones may be from before that
  // time.
  const [next = newest] =
    position === 0 && from.opt_start_time
      ? []
      : await read((filter) => ({ seq: Math.max(position + 1, startSeq), next_by_subj: filter }));
  const forMs = now - Math.max(Date.parse(next.time), Date.parse(copy.created));
  return { origin, position, lacks: { forMs, bytes: next.headerBytes + next.data.length } };
}

/**
 * Looks for a sequence at which a mirror and its origin have different messages. A mirror keeps the sequences and times
 * of its origin, so that is possible only if the origin began again after the mirror had copied from it.
 */
async function differenceOf(
  [here, mirror]: [Servers, StreamDetail],
  [there, origin]: [Servers, StreamDetail],
): Promise<{ differsAt?: number }> {
  if (!mayBeOfEarlierOrigin(mirror, origin)) return {};
  const own = await readStored(here, mirror.config.name, {
    seq: Math.max(1, origin.state.first_seq),
    next_by_subj: '>',
  });
  const theirs = own && (await readStored(there, origin.config.name, { seq: own.seq }));
  if (own && theirs && own.time !== theirs.time) return { differsAt: own.seq };
  // A restored origin has the same beginning, and can differ from its first new message on.
  const added = await optional(readStored(there, origin.config.name, { start_time: origin.created }), null);
  const copied = added && (await readStored(here, mirror.config.name, { seq: added.seq }));
  return added && copied && added.time !== copied.time ? { differsAt: added.seq } : {};
}

/**
 * Whether the mirror's first message may have been copied from an earlier stream with the origin's name. That is so if
 * the message is older than the origin's creation, or older than the origin's first message although its sequence is
 * not lower.
 */
function mayBeOfEarlierOrigin({ state }: StreamDetail, origin: StreamDetail): boolean {
  // Compare the message times too, because an origin that loses its storage keeps its creation time.
  const hasEarlier = origin.state.messages > 0 && origin.state.first_seq <= state.first_seq;
  const beganAt = Math.max(Date.parse(origin.created), hasEarlier ? Date.parse(origin.state.first_ts) : 0);
  return state.messages > 0 && Date.parse(state.first_ts) < beganAt;
}

/** Returns the API that reaches a source's origin. The API of another domain or account has another prefix. */
export function reaching(account: Servers, { external }: StreamSource): Servers {
  if (!external?.api) return account;
  const endpoint = { ...account.endpoint, apiPrefix: external.api };
  return { api: account.api.at(external.api), pick: (request) => account.pick(request), endpoint };
}

/**
 * Finds the last message that the stream has sourced from the origin, and returns that message's sequence in the
 * origin, as recorded in the `Nats-Stream-Source` header. The position is `null` if it is unknown, for example because
 * the stream has deleted the sourced messages, or has too many newer messages from elsewhere. It is 0 if the message
 * came from an earlier stream with the origin's name.
 */
async function positionOf(
  account: Servers,
  { config, state }: StreamDetail,
  from: StreamSource,
  { newest, reported }: { newest: StoredMessage | undefined; reported: StreamDetail },
): Promise<Position> {
  if (state.last_seq === 0) return { position: 0 };
  const positionIn = (message: StoredMessage): (Position & { position: number }) | null => {
    const seq = originSeqOf(message, from);
    if (seq === null) return null;
    const copiedAt = Date.parse(message.time);
    const { messages, first_ts: oldest, last_seq: last } = reported.state;
    // The creation time alone does not prove a new origin: a restored origin is also newer than its messages, but keeps
    // their sequences.
    const isCreatedLater = copiedAt < Date.parse(reported.created) && !(messages > 0 && Date.parse(oldest) <= copiedAt);
    // An origin that lost its storage keeps its creation time, so detect the loss by its sequence having gone back.
    // Only a message that was sourced before the origin's state was read can prove that.
    const isAhead = seq > last && message.seq <= state.last_seq;
    const isOther = newest !== undefined && seq >= newest.seq && copiedAt + SKEW_MS < Date.parse(newest.time);
    return isCreatedLater || isAhead || isOther ? { position: 0, earlierSeq: seq } : { position: seq };
  };
  const subject = newest && !config.subject_transform ? copiedAs(from, newest.subject) : null;
  const same = subject === null ? null : await readStored(account, config.name, { last_by_subj: subject });
  const likely = same && positionIn(same);
  if (likely !== null && likely.position >= (newest?.seq ?? 0)) return likely;
  // Give up in two cases. `Nats-Stream-Source` does not reliably distinguish two sources with the same name. And if the
  // origin's newest message has an id, the stream may have dropped it as a duplicate of a message from elsewhere, which
  // leaves no header to read.
  const isTwice = originsIn(config).filter(({ name }) => name === from.name).length > 1;
  if (
    isTwice ||
    (newest?.headers.some(([key]) => key === 'Nats-Msg-Id') &&
      originsIn(config).length + (config.subjects?.length ?? 0) > 1)
  )
    return { position: null };
  for (let seq = state.last_seq; seq > state.last_seq - MAX_READ; seq -= 1) {
    if (seq === 0) return { position: 0 };
    const message = await readStored(account, config.name, { seq });
    if (message === null) break;
    const found = positionIn(message);
    if (found !== null) return found;
  }
  return { position: null };
}
