/** The size of one piece of a file. Every command that takes pieces accepts this many bytes, encoded as base64. */
export const PIECE_BYTES = 384 * 1024;
/**
 * Yields a file in pieces, and reads only one piece at a time. An empty file has one empty piece, so that the host
 * learns of it.
 */
export async function* piecesOf(file: Blob): AsyncGenerator<{ offset: number; bytes: Uint8Array }> {
  for (let offset = 0; offset === 0 || offset < file.size; offset += PIECE_BYTES)
    yield { offset, bytes: new Uint8Array(await file.slice(offset, offset + PIECE_BYTES).arrayBuffer()) };
}
