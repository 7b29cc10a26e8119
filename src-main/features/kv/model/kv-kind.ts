import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import { formatLimitBytes } from '#basics/text/bytes.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { advice, error, type BucketKind, type BucketCheckContext } from '#features/bucket/model/bucket-kind.ts';
import { checkBucketName } from '#features/bucket/model/bucket-name.ts';
import { kvStreamConfig, newKvDraft, type KvBucketDraft } from './kv-config.ts';
import { checkKeyPattern, KV_STREAM_PREFIX } from './kv-key.ts';

/** The most revisions per key that NATS clients accept. The server itself accepts any number. */
export const MAX_HISTORY = 64;
/** The default `max_payload` of a server, in bytes. */
const MAX_PAYLOAD = 1_048_576;
const NO_CAPACITY = 'Write 1 byte or more, or leave it empty for no limit.';

const time = (nanos: number) => formatDuration(nanosFromWire(nanos));
const list = (parts: readonly string[]) => parts.join(', ') || 'none';

/** Key-value buckets (ADR-8). */
export const kvKind: BucketKind<KvBucketDraft> = {
  prefix: KV_STREAM_PREFIX,
  fresh: newKvDraft(),
  streamOf: kvStreamConfig,
  check: (draft, context) => [...checkLimits(draft), ...checkCopies(draft, context)],
  options: {
    bucket: { label: 'Name', fields: ['name'] },
    description: { label: 'Description', fields: ['description'] },
    history: {
      label: 'History',
      fields: ['max_msgs_per_subject'],
      words: ({ history }) => `${history} per key`,
      loses: ({ history }) =>
        `The bucket keeps only the newest ${history === 1 ? 'revision' : `${history} revisions`} of each key and deletes the others.`,
    },
    ttl: {
      label: 'Time to live',
      fields: ['max_age', 'duplicate_window'],
      loses: ({ ttl }) => `The bucket deletes values older than ${time(ttl)}.`,
    },
    markerTtl: {
      label: 'Marker time to live',
      fields: ['subject_delete_marker_ttl', 'allow_msg_ttl'],
      words: ({ markerTtl }) => (markerTtl === 0 ? 'off' : time(markerTtl)),
    },
    maxValueSize: { label: 'Maximum value size', fields: ['max_msg_size'] },
    maxBytes: { label: 'Maximum bucket size', fields: ['max_bytes'] },
    storage: { label: 'Storage', fields: ['storage'] },
    replicas: { label: 'Replicas', fields: ['num_replicas'] },
    compression: { label: 'Compression', fields: ['compression'] },
    mirror: {
      label: 'Mirror',
      fields: ['mirror', 'mirror_direct', 'subjects', 'duplicate_window'],
      effect:
        'The bucket no longer copies its origin, and you can write to it. The copied keys keep the subjects of the origin, so they no longer appear in this bucket.',
    },
    sources: {
      label: 'Sources',
      fields: ['sources', 'duplicate_window'],
      words: ({ sources }) => list(sources.map(({ bucket, filter }) => (filter ? `${bucket} (${filter})` : bucket))),
    },
    republish: {
      label: 'Republish',
      fields: ['republish'],
      words: ({ republish }) => (republish ? `${republish.src || '>'} to ${republish.dest}` : 'none'),
    },
    placement: {
      label: 'Placement',
      fields: ['placement'],
      words: ({ placement }) => (placement ? [placement.cluster, ...placement.tags].join(' ').trim() : 'anywhere'),
    },
    metadata: {
      label: 'Metadata',
      fields: ['metadata'],
      words: ({ metadata }) => list(Object.entries(metadata).map((pair) => pair.join('='))),
    },
    allowDirect: { label: 'Direct reads', fields: ['allow_direct'] },
    denyDelete: { label: 'Protected history', fields: ['deny_delete'] },
  },
};

function* checkLimits({ history, ttl, markerTtl, maxValueSize, maxBytes, replicas, storage }: KvBucketDraft) {
  if (history < 1) yield error('history', 'Choose 1 revision or more.');
  if (history > MAX_HISTORY)
    yield error('history', `Choose at most ${MAX_HISTORY} revisions. Clients do not support more.`);
  if (history === 1)
    yield advice('history', 'The bucket keeps only the last revision, so you cannot see a value after it was deleted.');
  // Check for a negative `markerTtl` here. The stream checks would miss it, because the value is copied to the stream's
  // configuration only if delete markers are on.
  if (markerTtl < 0) yield error('markerTtl', 'The TTL of delete markers cannot be negative.');
  if (markerTtl > 0 && history > 1)
    yield advice(
      'markerTtl',
      `Because the history is more than 1, the server makes the TTL of each key at least ${time(markerTtl)}.`,
    );
  if (markerTtl === 0 && ttl > 0)
    yield advice('markerTtl', 'The bucket has no delete markers, so watchers do not see when a key expires.');
  if (maxValueSize === 0 || maxValueSize < -1) yield error('maxValueSize', NO_CAPACITY);
  if (maxValueSize > MAX_PAYLOAD)
    yield advice(
      'maxValueSize',
      `Servers refuse messages over ${formatLimitBytes(MAX_PAYLOAD)}, unless max_payload is higher.`,
    );
  if (maxBytes === 0 || maxBytes < -1) yield error('maxBytes', NO_CAPACITY);
  if (maxBytes > 0)
    yield advice(
      'maxBytes',
      `The bucket reserves ${formatLimitBytes(maxBytes)} ${replicas > 1 ? `on each of ${replicas} servers` : 'on one server'}. A full bucket refuses writes.`,
    );
  if (storage === 'memory')
    yield advice(
      'storage',
      `You lose the keys ${replicas > 1 ? 'if all servers restart' : 'when the server restarts'}.`,
    );
}

function* checkCopies({ bucket, mirror, sources, republish }: KvBucketDraft, { buckets }: BucketCheckContext) {
  if (mirror !== null) {
    const wrong = checkBucketName(mirror, KV_STREAM_PREFIX);
    if (wrong !== null || mirror === bucket) yield error('mirror', wrong ?? 'A bucket cannot mirror itself.');
    if (!buckets.includes(mirror))
      yield advice('mirror', `The bucket ${mirror} does not exist yet. The mirror stays empty until you create it.`);
    yield advice('mirror', `You cannot write to a mirror. Write to ${mirror}, and the mirror copies the values.`);
  }
  for (const { bucket: origin, filter } of sources) {
    const wrong = checkBucketName(origin, KV_STREAM_PREFIX) ?? (filter === '' ? null : checkKeyPattern(filter));
    if (wrong !== null || origin === bucket) yield error('sources', wrong ?? 'A bucket cannot be its own source.');
    if (!buckets.includes(origin)) yield advice('sources', `The bucket ${origin} does not exist yet.`);
  }
  if (republish === null) return;
  const [from] = republish.src === '' ? [] : checkSubject(republish.src);
  const [to] = checkSubject(republish.dest);
  if (from) yield error('republish', `From: ${describeSubjectProblem(from)}`);
  if (to) yield error('republish', `To: ${describeSubjectProblem(to)}`);
}
