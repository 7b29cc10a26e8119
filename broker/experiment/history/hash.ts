import { hash } from 'node:crypto';

/**
 * Hashes a message body to the first 52 bits of its SHA-256, which a double can represent exactly. The chance that two
 * different bodies have the same hash is 1 in 4,500,000,000,000,000.
 */
export function hashOf(body: Uint8Array): number {
  return Number.parseInt(hash('sha256', body, 'hex').slice(0, 13), 16);
}
