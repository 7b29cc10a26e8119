import { hkdfSync } from 'node:crypto';
import { nkeys } from '@nats-io/transport-node';

export type KeyPair = ReturnType<typeof nkeys.createUser>;

const KINDS = { operator: 14 << 3, account: 0, user: 20 << 3 };
const SEED = 18 << 3;
const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** A cache of derived key pairs. Deriving a key takes a millisecond, and screens request the keys every second. */
const known = new Map<string, KeyPair>();

/** Derives a key pair. The same root, kind and name always give the same key. */
export function keyOf(root: string, kind: keyof typeof KINDS, name: string): KeyPair {
  const purpose = `${kind}/${name}`;
  const found = known.get(`${root}/${purpose}`);
  if (found !== undefined) return found;
  const raw = Buffer.from(hkdfSync('sha256', root, 'jetlab', purpose, 32));
  const key = nkeys.fromSeed(new TextEncoder().encode(seedText(KINDS[kind], raw)));
  known.set(`${root}/${purpose}`, key);
  return key;
}

/** The seed of a key, in the text form that files use. */
export function seedOf(key: KeyPair): string {
  return new TextDecoder().decode(key.getSeed());
}

/**
 * Encodes an NKey seed: two bytes for the kind, then the key and a checksum, all in base 32 (https://docs.nats.io,
 * NKeys).
 */
function seedText(kind: number, raw: Buffer): string {
  const body = Buffer.concat([Buffer.of(SEED | (kind >> 5), (kind & 31) << 3), raw]);
  const sum = Buffer.alloc(2);
  sum.writeUInt16LE(crc16(body));
  return base32(Buffer.concat([body, sum]));
}

function base32(bytes: Uint8Array): string {
  const bits = Array.from(bytes, (byte) => byte.toString(2).padStart(8, '0')).join('');
  return (bits.match(/.{1,5}/g) ?? []).map((five) => LETTERS[parseInt(five.padEnd(5, '0'), 2)]).join('');
}

/** CRC-16/XMODEM. */
function crc16(bytes: Uint8Array): number {
  let sum = 0;
  for (const byte of bytes) {
    sum ^= byte << 8;
    for (let bit = 0; bit < 8; bit += 1) sum = (sum & 0x8000 ? (sum << 1) ^ 0x1021 : sum << 1) & 0xffff;
  }
  return sum;
}
