import type { S2Reader } from './s2-file.ts';

/** The start of an archive of nats-server 2.15 and later. Older servers write a tar archive. */
export const RECORDS_MAGIC = Buffer.from('NATSARC1');
/** A record begins with five varints, each of up to ten bytes. */
const MAX_HEAD_BYTES = 50;

/** One entry of an archive: the stream's state, a consumer, a message, or the empty entry at the end. */
export interface ArchiveRecord {
  /** The subject of a message, or the name of another entry. */
  name: Buffer;
  /** Nanoseconds since 1970 in zigzag encoding, so the stored number is twice the real one. */
  time: bigint;
  /** 0 unless the entry is a message. */
  sequence: bigint;
  headers: Buffer;
  payload: Buffer;
}

/** Whether the archive consists of records. Call it before reading anything. */
export async function hasRecords(archive: S2Reader): Promise<boolean> {
  return RECORDS_MAGIC.equals(await archive.peek(RECORDS_MAGIC.length));
}

/** The records of an archive, in order. @throws RangeError if it is cut off or damaged */
export async function* readRecords(archive: S2Reader): AsyncGenerator<ArchiveRecord> {
  await archive.skip(RECORDS_MAGIC.length);
  for (;;) {
    const head = await archive.peek(MAX_HEAD_BYTES);
    if (head.length === 0) return;
    let at = 0;
    const varint = (): bigint => {
      for (let [value, shift] = [0n, 0n]; ; shift += 7n) {
        const byte = head.readUInt8(at++);
        value |= BigInt(byte & 0x7f) << shift;
        if (byte < 0x80) return value;
      }
    };
    const [nameBytes, time, sequence] = [Number(varint()), varint(), varint()];
    const [headerBytes, payloadBytes] = [Number(varint()), Number(varint())];
    const body = (await archive.take(at + nameBytes + headerBytes + payloadBytes)).subarray(at);
    const headers = body.subarray(nameBytes, nameBytes + headerBytes);
    yield {
      name: body.subarray(0, nameBytes),
      time,
      sequence,
      headers,
      payload: body.subarray(nameBytes + headerBytes),
    };
  }
}

/** The bytes of a record in an archive. */
export function encodeRecord({ name, time, sequence, headers, payload }: ArchiveRecord): Buffer {
  const head: number[] = [];
  for (let value of [name.length, time, sequence, headers.length, payload.length].map(BigInt)) {
    for (; value >= 0x80n; value >>= 7n) head.push(Number(value & 0x7fn) | 0x80);
    head.push(Number(value));
  }
  return Buffer.concat([Buffer.from(head), name, headers, payload]);
}

/** When the message of a record was stored, in milliseconds since 1970. */
export function storedAt({ time }: ArchiveRecord): number {
  return Number(time / 2_000_000n);
}
