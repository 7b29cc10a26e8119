import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';

/** 256 random bits, in characters that need no escape in a URL fragment. */
export function newToken(): string {
  return randomBytes(32).toString('base64url');
}

/** Compares two tokens in constant time, which does not reveal the position of the first difference. */
export function isSameToken(given: string, expected: string): boolean {
  return timingSafeEqual(fingerprint(given), fingerprint(expected));
}

/** Computes the answer to a challenge (`nonce`), which proves knowledge of the token without revealing it. */
export function proofOf(token: string, nonce: string): string {
  return createHmac('sha256', token).update(nonce).digest('hex');
}

/** Hashes a text to a fixed length, because `timingSafeEqual` needs two inputs of the same length. */
function fingerprint(text: string): Buffer {
  return createHmac('sha256', 'jetlab').update(text).digest();
}
