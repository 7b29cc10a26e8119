import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';

/**
 * The size of each read. It is large because each read waits for a turn of the event loop, which is busy during
 * startup.
 */
const PIECE_BYTES = 8 * 2 ** 20;

/** SHA-256 of a file in lower-case hex. About 20 ms for a nats-server. */
export async function sha256Of(path: string): Promise<string> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(path, { highWaterMark: PIECE_BYTES }), hash);
  return hash.digest('hex');
}
