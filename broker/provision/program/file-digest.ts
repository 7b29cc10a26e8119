import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';

/** Each piece waits for its turn in a process that is busy with its start. */
const PIECE_BYTES = 8 * 2 ** 20;

/** SHA-256 of a file in lower-case hex. About 20 ms for a nats-server. */
export async function sha256Of(path: string): Promise<string> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(path, { highWaterMark: PIECE_BYTES }), hash);
  return hash.digest('hex');
}
