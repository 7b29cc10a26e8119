import type { ConfigField } from '#basics/nats/config-field.ts';
import type { BucketDraft, BucketKind, BucketOption } from '#features/bucket/model/bucket-kind.ts';
import { checkBucket } from '#features/bucket/model/check-bucket.ts';
import { streamFields, type StreamConfig } from '#features/config/model/stream/index.ts';
import { kvDraftOf } from '#features/kv/model/kv-config.ts';
import { kvKind } from '#features/kv/model/kv-kind.ts';
import { objectDraftOf } from '#features/object/model/object-bucket.ts';
import { objectKind } from '#features/object/model/object-kind.ts';
import type { PlannedStream } from './document.ts';
import { PLANNED_SERVERS, readPlannedStream, streamErrors, streamProblems, type Wrong } from './lint/config-rules.ts';

type Patch = Readonly<Record<string, unknown>>;

/**
 * Describes the form that edits a planned stream: as a plain stream, or as the KV bucket or object store that it backs.
 */
export interface StreamForm {
  noun: 'stream' | 'bucket' | 'object store';
  /** The prefix of the stream's name that the form hides, such as `KV_`. */
  prefix: string;
  fields: readonly ConfigField<string, string>[];
  /** Names of the fields that are always shown. */
  first: readonly string[];
  /**
   * Names of the stream fields that are set in every new bucket. The form hides them until the user asks for them, even
   * if they differ from a stream's defaults.
   */
  implied: readonly string[];
  check(stream: PlannedStream, others: readonly PlannedStream[]): Wrong[];
  /** Returns `patch` plus the fields that must change together with the fields in it. */
  complete(stream: PlannedStream, patch: Patch): Patch;
}

const FIELDS = streamFields.filter((field) => field.name !== 'name');

const STREAM: StreamForm = {
  noun: 'stream',
  prefix: '',
  fields: FIELDS,
  first: ['subjects', 'retention', 'storage', 'num_replicas', 'max_age', 'max_bytes'],
  implied: [],
  check: streamProblems,
  complete: (_, patch) => patch,
};

const BUCKET_FIRST = ['max_age', 'max_bytes', 'storage', 'num_replicas'];
const BUCKETS = [
  bucketForm('bucket', kvKind, kvDraftOf, ['max_msgs_per_subject', ...BUCKET_FIRST]),
  bucketForm('object store', objectKind, objectDraftOf, BUCKET_FIRST),
];

/** The form for the planned stream of this name. */
export function streamFormOf(name: string): StreamForm {
  return BUCKETS.find(({ prefix }) => name.startsWith(prefix)) ?? STREAM;
}

function bucketForm<Draft extends BucketDraft>(
  noun: StreamForm['noun'],
  kind: BucketKind<Draft>,
  draftOf: (config: StreamConfig) => Draft | null,
  first: readonly string[],
): StreamForm {
  const options = Object.values<BucketOption<Draft>>(kind.options);
  const optionOf = (field: string) => options.find(({ fields }) => fields[0] === field);
  const read = (stream: PlannedStream): Draft | null => {
    const result = readPlannedStream(stream);
    return result.ok ? draftOf(result.config) : null;
  };
  return {
    noun,
    prefix: kind.prefix,
    fields: FIELDS.map((field) => ({ ...field, label: optionOf(field.name)?.label ?? field.label })),
    first,
    implied: Object.keys(kind.streamOf(kind.fresh)),
    check(stream, others) {
      const errors = streamErrors(stream, others);
      const draft = read(stream);
      if (draft === null) return errors;
      const buckets = others.flatMap(({ name }) =>
        name.startsWith(kind.prefix) ? name.slice(kind.prefix.length) : [],
      );
      const own = checkBucket(kind, draft, { servers: PLANNED_SERVERS, buckets })
        .map(({ field, severity, text }) => ({ field: kind.options[field].fields[0], severity, text }))
        .filter(({ field }) => !errors.some((error) => error.field === field));
      return [...errors, ...own];
    },
    complete(stream, patch) {
      const [before, after] = [read(stream), read({ ...stream, ...patch })];
      if (before === null || after === null) return patch;
      const [was, is] = [kind.streamOf(before), kind.streamOf(after)];
      const following = Object.keys(patch)
        .flatMap((name) => optionOf(name)?.fields.slice(1) ?? [])
        .filter((name) => JSON.stringify(was[name]) !== JSON.stringify(is[name]))
        // Leave `duplicate_window` unset if the stream does not set it, because the server derives it from the maximum
        // age.
        .filter((name) => name !== 'duplicate_window' || stream[name] !== undefined);
      return { ...Object.fromEntries(following.map((name) => [name, is[name]])), ...patch };
    },
  };
}
