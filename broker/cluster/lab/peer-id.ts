import { createHash } from 'node:crypto';

const DIGITS = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/** The id of a server in Raft messages. nats-server computes it from the name (`server/events.go`, getHash). */
export function peerIdOf(serverName: string): string {
  const hash = createHash('sha256').update(serverName).digest();
  return [...hash.subarray(0, 8)].map((byte) => DIGITS[byte % DIGITS.length]).join('');
}
