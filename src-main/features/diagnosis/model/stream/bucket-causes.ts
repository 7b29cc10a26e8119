import { notChecked, ruledOut, toFigures } from '#basics/check/check-result.ts';
import { canMatch, storedSubjects } from '#basics/subject/stored-subjects.ts';
import { formatBytes, writeBytes } from '#basics/text/bytes.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { describeUnusedChunks, REMOVE_CHUNKS, UPLOAD_MS } from '#features/object/model/unused-chunks.ts';
import { renamesSubjects } from '#features/stream/model/copy-facts.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { hasChanged } from '../balance/stream-balance.ts';
import type { Remedy } from '../finding.ts';
import { advice, lower } from '../format.ts';
import { compactRemedies, describeMarkers } from '../markers.ts';
import { doubledTotals, editStream, raiseLimit } from '../publish/facts.ts';
import { COPY_DELETION, hasHistory, OLD_VALUE_RETURNS } from '../risks.ts';
import type { Rule } from '../rule.ts';
import { NEAR } from '../storage-full.ts';
import { reachedLimits } from '../stream-full.ts';
import type { StreamCase } from './stream-case.ts';

const USUAL_CHUNK_BYTES = 128 * 1_024;

/** Causes that only a key-value bucket or an object store can have. */
export const BUCKET_RULES: readonly Rule<StreamCase>[] = [
  {
    code: 'bucket.markers',
    isFor: ({ keyCounts, stream }) => keyCounts !== null && stream.state.messages > 0,
    judge({ who, stream, keyCounts }) {
      const { config, state } = stream;
      const isTight = isNearLimit(stream);
      if (!keyCounts?.markers) return null;
      // A deleted key also keeps its old revisions, so its marker can be a small share of its messages.
      const { max_msgs_per_subject: history = -1 } = config;
      const ofDeleted = Math.max(keyCounts.markers, history > 0 ? state.messages - keyCounts.keys * history : 0);
      if (!isTight && ofDeleted * 2 < state.messages) return null;
      return {
        severity: isTight ? 'warning' : 'info',
        cause: `In ${lower(who)}, ${describeMarkers(keyCounts, state.messages)}.`,
        evidence: toFigures({ 'Keys with a value': keyCounts.keys, 'Markers of deleted keys': keyCounts.markers }),
        effect: 'Markers use space, and count towards the limits of the bucket.',
        ways: compactRemedies(config, keyCounts),
      };
    },
  },
  {
    code: 'bucket.missing-chunks',
    judge({ who, stream, unusedChunks: counted }) {
      if (!counted?.incomplete?.count) return null;
      const { count, names } = counted.incomplete;
      return {
        severity: 'warning',
        cause: `${who} lists ${formatCountOf(count, 'object')} with missing chunks: ${names.join(', ')}${count > names.length ? ' and more' : ''}.`,
        evidence: [],
        effect: 'No client can read such an object to its end.',
        ways: putAgain(stream),
      };
    },
  },
  {
    code: 'bucket.broken-links',
    judge({ who, unusedChunks: counted }) {
      if (!counted?.brokenLinks) return null;
      return {
        severity: 'warning',
        cause: `${who} has a link to an object that it no longer has.`,
        evidence: counted.brokenLinks.map((value) => ({ label: 'Link', value })),
        effect: 'The link is listed, but a get of it finds no content.',
        ways: [advice('Put the object again, or delete the link')],
      };
    },
  },
  {
    code: 'bucket.foreign-subjects',
    judge({ who, stream, unusedChunks: counted }) {
      const { mirror, name } = stream.config;
      if (!mirror || mirror.name === name || mirror.subject_transforms?.length || counted?.objects !== 0) return null;
      return {
        severity: 'info',
        cause: `${who} mirrors ${mirror.name} without a subject transform, so its messages keep the subjects of that stream.`,
        evidence: [],
        effect: 'A client that opens this bucket looks under its own name, and finds no object.',
        ways: [],
      };
    },
  },
  {
    code: 'bucket.extra-chunks',
    judge({ who, stream, unusedChunks: counted }) {
      if (!counted?.withExtraChunks) return null;
      return {
        severity: 'warning',
        cause: `${who} has more chunks of an object than its metadata counts, at least for ${counted.withExtraChunks.join(', ')}.`,
        evidence: [],
        effect: 'A client that sends a chunk twice leaves that. A get can then fail on the digest.',
        ways: putAgain(stream),
      };
    },
  },
  {
    code: 'bucket.unused-chunks',
    replaces: ['JETLAB_OBJECT_CHUNKS'],
    isFor: ({ bucket, stream }) => bucket === 'object' && stream.state.messages > 0,
    judge({ who, stream, unusedChunks: unused, now }) {
      if (unused === null)
        return notChecked('Whether chunks are missing, or belong to no object', 'Jetlab could not read all objects');
      const figures = { Objects: unused.objects, 'Chunks without an object': unused.chunks };
      if (unused.chunks === 0) return ruledOut('Each chunk is on the subject of an object.', figures);
      const mayBeUploading = now - Date.parse(stream.state.last_ts ?? '') < UPLOAD_MS;
      return {
        severity: isNearLimit(stream) && !mayBeUploading ? 'warning' : 'info',
        cause: `${who} has ${describeUnusedChunks(unused)}.${mayBeUploading ? ' It was just written, so an upload may be running.' : ''}`,
        evidence: toFigures({
          ...figures,
          'Size of the objects': formatBytes(unused.objectBytes),
          Stored: formatBytes(stream.state.bytes),
        }),
        effect: 'They use storage, and count towards the limits of the bucket.',
        ways: [advice(REMOVE_CHUNKS)],
      };
    },
  },
  {
    code: 'bucket.no-room',
    // Skip a store that has no room even for one chunk, because `stream.full` reports that.
    isFor: ({ stream: { config, state } }) =>
      config.discard === 'new' && config.sealed !== true && !config.mirror && reachedLimits(config, state).length === 0,
    judge({ who, stream, unusedChunks: counted }) {
      const { max_bytes: most = -1 } = stream.config;
      if (most <= 0 || !counted?.objects) return null;
      const [left, average] = [most - stream.state.bytes, counted.objectBytes / counted.objects];
      if (left >= average) return null;
      return {
        severity: 'warning',
        cause: `${who} has no room for another object of its average size.`,
        evidence: toFigures({ max_bytes: writeBytes(most), Left: formatBytes(left), Average: formatBytes(average) }),
        effect: 'A put that does not fit is refused (10077). One that replaces an object needs room for both at first.',
        ways: [raiseLimit(stream, 'Raise the limit', `max_bytes=${most * 2}`)],
      };
    },
  },
  {
    code: 'bucket.small-chunks',
    isFor: ({ bucket, stream: { config } }) => bucket === 'object' && config.sealed !== true && !config.mirror,
    judge({ who, stream: { config }, unusedChunks: counted }) {
      const { max_msg_size: size = -1 } = config;
      // `bucket.missing-chunks` names this limit too.
      if (size <= 0 || size >= USUAL_CHUNK_BYTES || counted?.incomplete?.count) return null;
      return {
        // Only `info`, because its clients may use smaller chunks.
        severity: 'info',
        cause: `${who} refuses chunks above ${writeBytes(size)}. Most clients use ${writeBytes(USUAL_CHUNK_BYTES)} unless told otherwise.`,
        evidence: toFigures({ max_msg_size: writeBytes(size) }),
        effect: 'With such chunks, the put of a larger object is refused (10054).',
        ways: [advice('Let the clients use smaller chunks, or raise max_msg_size')],
      };
    },
  },
  {
    code: 'bucket.object-markers',
    judge({ who, stream, unusedChunks: counted }) {
      if (!counted?.markers || counted.markers * 2 < stream.state.messages) return null;
      return {
        severity: isNearLimit(stream) ? 'warning' : 'info',
        cause: `${who} keeps ${formatCountOf(counted.markers, 'marker')} of deleted objects, which are at least half of its messages.`,
        evidence: toFigures({ 'Size of the objects': formatBytes(counted.objectBytes) }),
        effect: 'Each deleted name leaves one until a TTL removes it. They count towards the limits of the bucket.',
        ways: [advice('Use the names again, or give the bucket a TTL, which also deletes objects of that age')],
      };
    },
  },
  {
    code: 'bucket.discards',
    replaces: ['JETSTREAM_003'],
    isFor: ({ bucket, stream }) => bucket !== null && stream.config.discard !== 'new',
    judge({ who, bucket, stream, copies }) {
      if (!isNearLimit(stream)) return null;
      const raised = doubledTotals(stream);
      return {
        severity: 'warning',
        cause: `${who} is full or nearly full, and makes room by deleting its oldest messages.`,
        evidence: toFigures({ Messages: stream.state.messages, Bytes: stream.state.bytes, discard: 'old' }),
        effect: `${bucket === 'kv' ? 'Keys with a value' : 'Chunks of stored objects'} disappear, and nobody gets an error.`,
        // Do not suggest `discard: new` for a mirror or source, because it stops copying at the first refused message.
        ways: [
          ...(copies.length > 0 ? [] : [editStream(stream, 'Let it refuse writes instead', 'discard=new')]),
          editStream(stream, 'For later writes, raise its limits', ...raised),
        ],
      };
    },
  },
  {
    code: 'bucket.foreign-subjects',
    isFor: ({ bucket }) => bucket === 'kv',
    judge({ who, stream: { config }, origins }) {
      const own = `$KV.${config.name.slice('KV_'.length)}.>`;
      // Skip a mirror that does not rename subjects, because clients read it by the name of its origin. The next rule
      // reports such a mirror.
      const copied = config.mirror && renamesSubjects(config.mirror) ? [config.mirror] : (config.sources ?? []);
      const foreign = copied.flatMap((source) => {
        const subjects = storedSubjects({ sources: [source], subject_transform: config.subject_transform }, origins);
        return subjects?.length && !canMatch([own], subjects) ? { name: source.name, subjects } : [];
      });
      if (foreign.length === 0) return null;
      const theirs = formatFew([...new Set(foreign.flatMap(({ subjects }) => subjects))]);
      return {
        severity: 'warning',
        cause: `${who} stores what it copies from ${formatFew(foreign.map(({ name }) => name))} under ${theirs}, and its clients look under ${own}.`,
        evidence: [],
        effect: 'A client that opens this bucket does not find these keys.',
        ways: [advice('Create a second bucket NAME, with subject transforms whose destination begins with $KV.NAME')],
      };
    },
  },
  {
    code: 'bucket.mirror-subjects',
    isFor: ({ bucket }) => bucket === 'kv',
    judge({ who, stream: { config }, origins }) {
      const theirs = origins.get(config.mirror?.name ?? '')?.subjects;
      if (!theirs || renamesSubjects(config.mirror)) return null;
      return {
        severity: 'info',
        cause: `${who} is a mirror, and stores its keys under the subjects of its origin: ${formatFew(theirs)}.`,
        evidence: [],
        effect: 'A client that looks under the name of the mirror may find no key.',
        ways: [
          advice(
            'Open the bucket by the name of the origin, or create a bucket with the origin as a source and a subject transform. A mirror with a transform would make gets on the origin miss keys',
          ),
        ],
      };
    },
  },
  {
    code: 'bucket.mirror-surplus',
    isFor: ({ bucket, flow }) => bucket !== null && !hasChanged(flow),
    judge({ who, stream: { state }, copies: [copy] }) {
      if (!copy?.isMirror || copy.origin.at !== 'told' || copy.origin.messages >= state.messages) return null;
      return {
        severity: 'info',
        cause: `${who} has ${formatCountOf(state.messages, 'message')}, and its origin ${copy.name} has ${copy.origin.messages}.`,
        evidence: [],
        effect: 'A mirror has its own limits, and can keep what was purged or deleted from the stream of its origin.',
        ways: [],
      };
    },
  },
  {
    code: 'bucket.mirror-without-ttl',
    isFor: ({ bucket, stream }) => bucket === 'kv' && stream.config.allow_msg_ttl !== true,
    judge({ who, stream: { config }, origins }) {
      const origin = origins.get(config.mirror?.name ?? '');
      if (origin?.allow_msg_ttl !== true) return null;
      return {
        // Only `info`, because the origin may have no key with a TTL.
        severity: 'info',
        cause: `${who} does not allow TTLs, and its origin ${origin.name} does.`,
        evidence: toFigures({ allow_msg_ttl: false }),
        effect: 'The mirror ignores the TTL of a key or a marker, so it can keep what the origin has deleted.',
        ways: [
          advice(
            `Create a second mirror with allow_msg_ttl, and let the clients read that one. Then delete this one, which can still answer gets on the origin. ${COPY_DELETION}`,
          ),
        ],
      };
    },
  },
  {
    code: 'bucket.ttl',
    isFor: ({ bucket }) => bucket !== null,
    judge({ who, bucket, stream: { config } }) {
      if ((config.max_age ?? 0) === 0) return null;
      const age = formatDuration(nanosFromWire(config.max_age ?? 0));
      return {
        severity: 'info',
        cause: `${who} deletes each ${bucket === 'kv' ? `key ${age} after it was last written` : `chunk and each entry of an object ${age} after it was written`}.${config.allow_msg_ttl === true ? ' A TTL of its own can only shorten that, unless it is never: then a restart can still delete it.' : ''}`,
        evidence: toFigures({ TTL: age }),
        effect: `What nobody writes again disappears, and readers do not find it.${(config.subject_delete_marker_ttl ?? 0) > 0 ? ' The server then writes an empty marker, which an older client can take for a put.' : ' Watchers are not notified, because the bucket has no subject_delete_marker_ttl.'}`,
        ways: [advice('Write it again before that, or raise the TTL')],
      };
    },
  },
  {
    code: 'bucket.keys-without-ttl',
    isFor: ({ stream: { config } }) => config.allow_msg_ttl === true && (config.max_age ?? 0) === 0,
    judge({ who, keyCounts, stream: { config } }) {
      if (!keyCounts || keyCounts.expiring === undefined || keyCounts.expiring === keyCounts.keys) return null;
      return {
        severity: 'info',
        cause: `${who} allows a TTL for each key, and ${formatCountOf(keyCounts.keys - keyCounts.expiring, 'key has', 'keys have')} none.`,
        evidence: toFigures({ 'Keys with a TTL': keyCounts.expiring }),
        effect: `A TTL belongs to one value: a put or an update without one removes it.${hasHistory(config) ? ` ${OLD_VALUE_RETURNS}.` : ''}`,
        ways: [],
      };
    },
  },
];

/** Returns the remedies for an incomplete object. A limit that has refused or deleted its chunks would do so again. */
function putAgain(stream: StreamDetail): Remedy[] {
  const { max_msg_size: size = -1, sealed, mirror } = stream.config;
  if (sealed === true) return [advice('Put such an object into another bucket, because this one is sealed')];
  const limits = (['max_bytes', 'max_msgs', 'max_msgs_per_subject'] as const).filter(
    (limit) => (stream.config[limit] ?? -1) > 0,
  );
  const room = limits.length === 0 ? '' : `. First raise ${limits.join(' and ')} if its chunks do not all fit`;
  return [
    ...(size > 0
      ? [
          editStream(
            stream,
            `Chunks above ${writeBytes(size)} are refused. Use smaller ones, or remove that limit`,
            'max_msg_size=-1',
          ),
        ]
      : []),
    advice(`Put such an object again${mirror ? ', at the origin' : ''}${room}`),
  ];
}

function isNearLimit({ config, state }: StreamDetail): boolean {
  const { max_msgs: messages = -1, max_bytes: bytes = -1, sealed } = config;
  // Ignore the limits of a sealed bucket, which accepts no writes anyway.
  if (sealed === true) return false;
  return (messages > 0 && state.messages > messages * NEAR) || (bytes > 0 && state.bytes > bytes * NEAR);
}
