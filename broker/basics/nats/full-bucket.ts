import { shellWord } from '../text/shell-word.ts';

/** The risk of removing the markers of deleted keys, as a sentence without its full stop. */
export const COMPACT_RISK =
  'A mirror, source or watcher that has not yet read a marker keeps the deleted key, and a mirror can answer gets with it';

/** The risk of purging messages from a bucket with sources, as a sentence without its full stop. */
export const SOURCE_RISK =
  'A bucket with sources can copy purged revisions again after a change of its replicas, and then has the deleted keys again';

/**
 * Returns advice for the user when the stream of a key-value bucket or object store is full. Deleting does not help: a
 * delete writes a marker, which the full stream may refuse too.
 *
 * @param markers how many deleted keys have a marker; `null` if they were not counted
 */
export function fullBucketAdvice(stream: string, markers: number | null): string {
  const raise = `Edit the bucket and raise its maximum size, or raise the limit with \`jetlab stream edit ${shellWord(stream)}\`.`;
  const end = 'A full bucket can refuse deletes too, because they write a marker. Nothing was written.';
  if (!stream.startsWith('KV_') || markers === 0) return `${raise} ${end}`;
  const bucket = shellWord(stream.slice('KV_'.length));
  const found =
    markers === null
      ? 'Markers of deleted keys also use space'
      : `It has ${markers === 1 ? 'the marker of 1 deleted key' : `the markers of ${markers} deleted keys`}`;
  return `${raise} ${found}: \`jetlab kv compact ${bucket} --confirm ${bucket}\` removes such markers and keeps every key with a value. ${COMPACT_RISK}. ${SOURCE_RISK}. ${end}`;
}
