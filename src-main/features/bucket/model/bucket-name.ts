import { plainName } from '#basics/text/plain-name.ts';

/** Names that all clients accept (ADR-8, ADR-20). */
export const BUCKET_NAME = /^[-\w]+$/;
const STREAM_NAME_BYTES = 255;

/**
 * Why a bucket cannot have this name; `null` if it can.
 *
 * @param prefix the prefix of the name of the bucket's stream
 */
export function checkBucketName(bucket: string, prefix: string): string | null {
  if (bucket === '') return 'A bucket needs a name.';
  const letter = [...bucket].find((item) => !BUCKET_NAME.test(item));
  if (letter !== undefined) {
    const proposal = plainName(bucket);
    const use = proposal === null ? '' : ` Use, for example, ${proposal}.`;
    return `The name of a bucket can contain only the letters A to Z, digits, - and _ but not ${letter === ' ' ? 'a space' : `“${letter}”`}.${use}`;
  }
  const max = STREAM_NAME_BYTES - prefix.length;
  return bucket.length > max ? `The name of a bucket can have at most ${max} characters.` : null;
}
