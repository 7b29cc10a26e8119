import { checkSubject, describeSubjectProblem, halfWildcard } from '#basics/subject/subject.ts';
import { plainName } from '#basics/text/plain-name.ts';
import { BUCKET_NAME } from '#features/bucket/model/bucket-name.ts';

/**
 * The characters of a key that all clients accept (ADR-8, `kv/src/kv.ts` of nats.js). Jetlab is stricter than nats.js
 * in one case: that client accepts `a..b`, which is not a valid subject, and then reports "jetstream is not enabled".
 */
const KEY = /^[-/=.\w]+$/;
/**
 * The longest subject for a key. The server reads protocol lines of up to 4,096 bytes, which also hold the reply
 * subject and two lengths.
 */
const LONGEST_SUBJECT = 3_900;

/** Why a key is not valid, as one sentence; `null` if it is. */
export function checkKey(key: string): string | null {
  if (key === '') return 'A key needs at least one token.';
  if (key.startsWith('.') || key.endsWith('.')) return 'A key cannot begin or end with a dot.';
  const empty = key.split('.').indexOf('');
  if (empty >= 0) return `Token ${empty + 1} is empty. Remove one of the two dots.`;
  if (/\s/.test(key)) return 'A key cannot contain spaces, tabs or line breaks.';
  if (/[*>]/.test(key)) return 'A key cannot contain the wildcards * and >.';
  if (!KEY.test(key))
    return `A key can contain only the letters A to Z, digits and - _ / = . but not ${odd(key, KEY)}.`;
  if (key.length > LONGEST_SUBJECT) return `A key can have at most ${LONGEST_SUBJECT} characters.`;
  return null;
}

/**
 * Returns a valid key that is similar to an invalid one: `order:42` -> `order.42`, `user@example.com` ->
 * `user-example.com`. Returns `null` if there is none.
 */
export function proposeKey(key: string): string | null {
  const tokens = key
    .split(/[.:]/)
    .filter((token) => token.trim() !== '')
    .map((token) => plainName(token, '/='));
  const proposal = tokens.join('.');
  return tokens.includes(null) || checkKey(proposal) !== null ? null : proposal;
}

/**
 * Returns why a key filter with wildcards is not valid; `null` if it is valid. Unlike `checkKey` it does not restrict
 * the characters, because keys written by other programs can have any.
 */
export function checkKeyPattern(pattern: string): string | null {
  const [problem] = checkSubject(pattern);
  if (problem) return describeSubjectProblem(problem);
  const half = halfWildcard(pattern);
  if (half !== null) return `${half} is not a wildcard. * matches one whole token, > matches all tokens that follow.`;
  return null;
}

export const KV_STREAM_PREFIX = 'KV_';

export function kvStreamName(bucket: string): string {
  return `${KV_STREAM_PREFIX}${bucket}`;
}

/** Returns the name of the bucket that a stream stores; `null` if the stream is not a bucket. */
export function kvBucketOf(stream: string): string | null {
  const bucket = stream.slice(KV_STREAM_PREFIX.length);
  return stream.startsWith(KV_STREAM_PREFIX) && BUCKET_NAME.test(bucket) ? bucket : null;
}

/** Returns the prefix of the subjects of a bucket's keys, such as `$KV.fleet.`. */
export function kvSubjectPrefix(bucket: string): string {
  return `$KV.${bucket}.`;
}

function odd(text: string, allowed: RegExp): string {
  const letter = [...text].find((item) => !allowed.test(item)) ?? '';
  return letter === ' ' ? 'a space' : `“${letter}”`;
}
