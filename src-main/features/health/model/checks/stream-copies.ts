import type { StreamSource } from '#basics/nats/stream-config/schema.ts';
import { storedSubjects } from '#basics/subject/stored-subjects.ts';
import type { StreamDetail } from '#broker/cluster/monitor/model/jsz.ts';
import { compareCopy, copiedUpTo } from '#features/diagnosis/model/compare-copy.ts';
import type { Trouble } from '#features/diagnosis/model/trouble.ts';
import { LASTING_MS } from '#features/diagnosis/model/watch-time.ts';
import { originsIn, ownFacts, type CopyFacts } from '#features/stream/model/copy-facts.ts';
import { inconclusive, ofStreams, passes, unchecked, type Check } from '../check.ts';
import { streamIn, type StreamSnapshot, type View } from '../view.ts';

const SILENT_MS = 60_000;
/** The server's error code for a source or mirror whose replies to flow control do not reach its origin. */
const STALLED = 10228;

export const streamCopies: Check = {
  code: 'JETSTREAM_015',
  title: 'Mirrors and sources that differ from their origin',
  why: 'The copy looks healthy, and its lag can be 0, but messages of the origin are missing.',
  how: 'For 10 s, the server reports an error for the copy, or the origin has messages that the copy lacks, does not exist, or stores nothing that the filter takes. Or the last contact is over 60 s old. A mirror that is ahead of its origin is critical.',
  severity: 'warning',
  mustLast: true,
  judge: ofStreams((stream, view) => {
    const { name, config, detail } = stream;
    const origins = originsIn(config);
    if (origins.length === 0) return passes({ 'Mirrors and sources': 0 });
    if (detail.mirror === null && detail.sources.length === 0)
      return unchecked('the server reported no state of the copy');
    const copies = origins.map((from) => factsOf(stream, from, view));
    const [trouble] = copies.flatMap((copy) => compareCopy(name, copy, SILENT_MS, { config }) ?? []);
    const failed = reportedErrors(name, detail, trouble);
    if (failed !== null) return failed;
    if (trouble !== undefined) return trouble;
    const unsure = copies.find(({ lacks }) => lacks !== false);
    if (unsure !== undefined)
      return inconclusive(
        unsure.origin.at === 'unknown' ? unsure.origin.because : 'the counters do not show how far it has copied',
      );
    return passes(
      Object.fromEntries(copies.map((copy) => [copy.name, `copied up to ${copiedUpTo(copy) ?? 0}, lag ${copy.lag}`])),
    );
  }),
};

/**
 * Adds the errors that the server reports for a stream's mirror and sources to `trouble`, or creates a new `Trouble`
 * for them. Returns `null` if there are no errors.
 */
function reportedErrors(
  stream: string,
  { mirror, sources }: StreamDetail,
  trouble: Trouble | undefined,
): Trouble | null {
  const errors = [mirror ?? [], sources].flat().flatMap(({ name, error }) => (error ? { name, ...error } : []));
  if (errors.length === 0) return null;
  const texts = errors.map(
    ({ name, description, err_code: code }) => `${name}: “${description}”${code ? ` (${code})` : ''}`,
  );
  const isStalled = errors.some(({ err_code: code }) => code === STALLED);
  return {
    effect: 'It may lack messages of its origin while the error lasts.',
    evidence: Object.fromEntries(errors.map(({ name, description }) => [`error of ${name}`, description])),
    ...trouble,
    cause: `${trouble ? `${trouble.cause} Its server` : `The server of ${stream}`} reports an error for ${texts.join(', ')}.`,
    ways: [
      ...(isStalled
        ? ['If the origin is in another account, export the service $JS.FC.> there, and import it here']
        : []),
      ...(trouble?.ways ?? []),
    ],
  };
}

type Copy = StreamSnapshot & { detail: StreamDetail };

/**
 * Derives the facts about a mirror or source from the counters of the copying stream and of its origin. It reads no
 * messages, so it knows less about filtered copies and sources than `jetlab why` does.
 */
function factsOf({ config, detail, account, accounts, reportedAt }: Copy, from: StreamSource, view: View): CopyFacts {
  const reports = [detail.mirror ?? [], detail.sources].flat().map(({ name, lag, active, error }) => ({
    name,
    lag,
    activeMs: active < 0 ? null : active / 1e6,
    error: error?.description ?? null,
  }));
  const own = ownFacts(config, from, reports);
  const { last_seq: last, last_ts } = detail.state;
  const position = own.isMirror || last === 0 ? last : null;
  const unknown = (because: string): CopyFacts => ({
    ...own,
    origin: { at: 'unknown', because },
    position,
    lacks: null,
  });
  if (from.external) return unknown('the origin is in another domain or account');
  const origin = streamIn(view, account, from.name);
  // Treat the origin as missing only if the copy's own server reports that too, because this login may see only some
  // streams.
  if (origin === undefined && /not found/i.test(own.error ?? ''))
    return { ...own, origin: { at: 'missing' }, position, lacks: null };
  if (!origin?.detail) return unknown('no leader of the origin has reported its state');
  if (new Set([...accounts, ...origin.accounts]).size > 1)
    return unknown('several accounts have a stream of that name');
  const { messages, first_seq, last_seq } = origin.detail.state;
  const [copiedAt, storedAt] = [timeOf(last_ts), timeOf(origin.detail.state.last_ts)];
  const reported = {
    at: 'told',
    messages,
    first_seq,
    last_seq,
    subjects: storedSubjects(origin.config, new Map()),
  } as const;
  // Ignore a busy mirror that seems to be ahead of its origin, because the two were polled at different moments.
  const isAhead = position !== null && position > last_seq;
  if (isAhead && copiedAt >= storedAt && origin.reportedAt - copiedAt < LASTING_MS)
    return { ...own, origin: reported, position: last_seq, lacks: false };
  const facts = { ...own, origin: reported, position };
  if (position !== null && position >= last_seq) return { ...facts, lacks: false };
  // `isPlain`: the origin's last message certainly exists and should be copied. That is so only if the copy has no
  // filters and no start time, and the origin has no gaps from deleted messages.
  const isPlain =
    own.filters.length === 0 &&
    own.startSeq <= last_seq &&
    !from.opt_start_time &&
    messages > 0 &&
    messages === last_seq - first_seq + 1;
  // `isAlone`: this origin is the stream's only input. A stream with other sources, or with subjects of its own, may
  // have dropped the origin's message as a duplicate.
  const isAlone = originsIn(config).length === 1 && !config.subjects?.length;
  // Whether the copy lacks messages is unknown unless `isPlain` and `isAlone` both hold. If its position in the origin
  // is unknown, as for a source, compare times instead: the copy's newest message must be older than the origin's by
  // `LASTING_MS`.
  if (!isPlain || !isAlone || (position === null && Math.min(storedAt, reportedAt) - copiedAt < LASTING_MS))
    return { ...facts, lacks: null };
  return { ...facts, lacks: { forMs: Math.max(reportedAt - storedAt, Math.min(storedAt, reportedAt) - copiedAt) } };
}

const timeOf = (text: string | null | undefined): number => Math.max(0, Date.parse(text ?? '') || 0);
