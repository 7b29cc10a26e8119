/** Headers whose values are credentials. `Nats-Request-Info` has the JWT and the user, which can be a token. */
const SECRET_HEADER =
  /\n[^:\n]*(?:auth(?!or\b)|cookie|token|secret|passw|pwd|(?:api|access|private)[-_]?key|credential|jwt|seed|bearer|signature|session|nats-request-info)[^:\n]*:[ \t]*/gi;
const STORED_HEADERS = /"hdrs":\s*"([^"]*)/g;
const MASK = '*';

/**
 * Overwrites the values of headers that carry secrets.
 *
 * @param headers the header block in `bytes` from `at`, with one character for each byte
 */
export function maskHeaders(bytes: Buffer, at: number, headers: string): void {
  SECRET_HEADER.lastIndex = 0;
  while (SECRET_HEADER.test(headers)) {
    const start = SECRET_HEADER.lastIndex;
    const end = headers.indexOf('\r', start);
    bytes.fill(MASK, at + start, at + (end === -1 ? headers.length : end));
  }
}

/** Masks the headers that an answer of `STREAM.MSG.GET` has in base64. The answer may be cut. */
export function maskStoredHeaders(payload: Buffer): void {
  for (const { 0: all, 1: encoded = '', index } of payload.toString('latin1').matchAll(STORED_HEADERS)) {
    const headers = Buffer.from(encoded, 'base64');
    maskHeaders(headers, 0, headers.toString('latin1'));
    payload.write(headers.toString('base64'), index + all.length - encoded.length, encoded.length, 'latin1');
  }
}

/**
 * Whether the payloads of a call on this subject can hold credentials. The auth callout gets the passwords of other
 * clients, and events and answers of the system account have their JWTs.
 */
export function hasCredentials(subject: string): boolean {
  return subject.startsWith('$SYS.');
}
