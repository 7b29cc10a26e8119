import { defineErrors } from '#basics/errors/errors.ts';
import { fullBucketAdvice } from '#basics/nats/full-bucket.ts';

const catalogue = {
  'bucket-exists': (d: { bucket: string; differences: string[] }) => ({
    message: `A bucket named ${d.bucket} already exists, ${d.differences.length === 0 ? 'with the same options' : `with other options: ${d.differences.join('; ')}`}.`,
    help: 'Choose another name, or edit the existing bucket. Nothing was changed.',
  }),
  'bucket-not-found': (d: { bucket: string }) => ({
    message: `There is no bucket ${d.bucket}.`,
    help: 'Look at the list of buckets. Names are case-sensitive.',
  }),
  'edit-refused': (d: { bucket: string; reasons: string[] }) => ({
    message: `You cannot make this change to ${d.bucket}. ${d.reasons.join(' ')}`,
    help: 'Undo these choices and save again. Nothing was changed.',
  }),
  /**
   * `why` is `no revision` or `null` if the key has no message. Otherwise it is the reason to show, such as the
   * operation of the key's marker (`delete`).
   */
  'key-not-found': (d: { bucket: string; key: string; why: string | null }) =>
    d.why === null || d.why === 'no revision'
      ? {
          message: `${d.bucket} has no value for ${d.key}: it was never put, or its time has ended, or somebody purged it.`,
          help: `\`jetlab kv ls ${d.bucket} --deleted\` lists the keys, also deleted ones.`,
        }
      : {
          message: `${d.bucket} has no value for ${d.key}: ${d.why}.`,
          help: `\`jetlab kv history ${d.bucket} ${d.key}\` shows its earlier values.`,
        },
  'key-illegal': (d: { key: string; reason: string }) => ({
    message: `“${d.key}” is not a valid key. ${d.reason}`,
    help: 'Choose another key. Nothing was sent.',
  }),
  'ttl-not-allowed': (d: { bucket: string; reason: string }) => ({
    message: `You cannot set a TTL on a key of ${d.bucket}: ${d.reason}.`,
    help: 'Edit the bucket and set a TTL for delete markers. This also allows a TTL for each key. Nothing was written.',
  }),
  'bucket-full': (d: {
    bucket: string;
    limit: number;
    used: number | null;
    needed: number | null;
    advice?: string;
  }) => ({
    message: `${d.bucket} has no space for this. Its limit (max_bytes) is ${d.limit} bytes${d.used === null ? '' : `, of which ${d.used} are in use`}${d.needed === null ? '' : `, and this needs ${d.needed} more`}.`,
    help: d.advice ?? fullBucketAdvice(`KV_${d.bucket}`, null),
  }),
  'read-only-bucket': (d: { bucket: string; origin: string }) => ({
    message: `You cannot write to ${d.bucket}: it is a mirror of ${d.origin}.`,
    help: `Write to ${d.origin}. The mirror copies the change.`,
  }),
  'import-invalid': (d: { format: string; problems: string[] }) => ({
    message: `Jetlab cannot import this text as ${d.format}: ${d.problems.join('; ')}.`,
    help: 'Correct these places, or choose another format. Nothing was written.',
  }),
  'format-unknown': (d: { name: string; formats: readonly string[] }) => ({
    message: `Jetlab cannot tell the format of ${d.name}.`,
    help: `Choose it with --format: ${d.formats.join(', ')}. Nothing was written.`,
  }),
  'upload-unknown': (_: Record<never, never>) => ({
    message: 'Jetlab no longer has the text of this file.',
    help: 'Choose the file again. Jetlab keeps the text for 30 minutes. Nothing was written.',
  }),
  'job-unknown': (d: { job: string }) => ({
    message: `There is no job ${d.job}.`,
    help: 'Jetlab keeps the running jobs and the last ten that ended.',
  }),
  'undo-gone': (_: Record<never, never>) => ({
    message: 'You can no longer undo this deletion.',
    help: 'Jetlab keeps the last 64 MB of deleted values, until the lab stops. The history of the key may still have the value.',
  }),
};

/** Creates an error about key-value buckets. */
export const kvError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    kv: typeof catalogue;
  }
}
