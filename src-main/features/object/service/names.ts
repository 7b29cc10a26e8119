const META = 'M';
const CHUNK = 'C';

/** Returns the name of the stream that stores a bucket (ADR-20). */
export function streamOf(bucket: string): string {
  return `OBJ_${bucket}`;
}

/**
 * Returns the subject of an object's meta message. The name is encoded as UTF-8 and then as base64url with padding, as
 * the Go client and others do. `@nats-io/obj` 3.4 differs: it uses Latin-1 for characters up to U+00FF, and refuses the
 * rest.
 */
export function metaSubject(bucket: string, name: string): string {
  return `$O.${bucket}.${META}.${base64url(Buffer.from(name, 'utf8'))}`;
}

export function metaFilter(bucket: string): string {
  return `$O.${bucket}.${META}.>`;
}

export function chunkSubject(bucket: string, nuid: string): string {
  return `$O.${bucket}.${CHUNK}.${nuid}`;
}

export function chunkFilter(bucket: string): string {
  return `$O.${bucket}.${CHUNK}.>`;
}

/** The nuid in the subject of a chunk. */
export function nuidOf(subject: string): string {
  return subject.split('.').slice(3).join('.');
}

/** Formats a SHA-256 hash as an object's digest, in the form that all clients use. */
export function digestText(hash: Buffer): string {
  return `SHA-256=${base64url(hash)}`;
}

function base64url(bytes: Buffer): string {
  const text = bytes.toString('base64url');
  return text + '='.repeat((4 - (text.length % 4)) % 4);
}
