import { commandError } from '#basics/errors/command-errors.ts';
import type { ClientFrame } from './wire.ts';

/*
 * Sends a long frame of a client in pieces, because the host closes a connection that sends a long WebSocket message.
 * The host needs that size limit because it must accept the first message from a sender that is not authenticated yet.
 *
 *     0<bytes>    binary: more pieces of this frame follow
 *     1<bytes>    binary: the last piece. The bytes of all pieces are the JSON of the frame
 */
const PIECE_BYTES = 500_000;
/**
 * The size limit of a whole frame. The largest payload that a server can accept, 64 MiB, fits when encoded as base64,
 * and usually also as JSON text.
 */
const MAX_FRAME_BYTES = 200_000_000;
const MORE = 0;
const LAST = 1;

/**
 * The messages that carry a frame: one text, or binary pieces.
 *
 * @throws JetlabError `request-too-large`
 */
export function messagesOf(frame: ClientFrame, max = MAX_FRAME_BYTES): (string | Uint8Array<ArrayBuffer>)[] {
  const text = JSON.stringify(frame);
  // Skips the encoding for a text that is certainly short enough: a character has at most three bytes.
  if (text.length * 3 <= PIECE_BYTES) return [text];
  const bytes = new TextEncoder().encode(text);
  if (bytes.length <= PIECE_BYTES) return [text];
  if (bytes.length > max) {
    const name = 'name' in frame ? frame.name : frame.t;
    throw commandError('request-too-large', { name, bytes: bytes.length, limit: max });
  }
  const pieces: Uint8Array<ArrayBuffer>[] = [];
  for (let at = 0; at < bytes.length; at += PIECE_BYTES) {
    const part = bytes.subarray(at, at + PIECE_BYTES);
    const piece = new Uint8Array(part.length + 1);
    piece[0] = at + PIECE_BYTES < bytes.length ? MORE : LAST;
    piece.set(part, 1);
    pieces.push(piece);
  }
  return pieces;
}

/** Reassembles the long frames that one client sends in pieces. */
export class PieceReader {
  #pieces: Uint8Array[] = [];
  #bytes = 0;

  /** @returns the text of the frame after its last piece, `null` before that, `undefined` for an invalid piece */
  receive(piece: Uint8Array): string | null | undefined {
    this.#bytes += piece.length;
    if ((piece[0] !== MORE && piece[0] !== LAST) || this.#bytes > MAX_FRAME_BYTES + PIECE_BYTES) return undefined;
    this.#pieces.push(piece.subarray(1));
    if (piece[0] === MORE) return null;
    const decoder = new TextDecoder();
    const texts = this.#pieces.map((piece) => decoder.decode(piece, { stream: true }));
    this.#pieces = [];
    this.#bytes = 0;
    return texts.join('') + decoder.decode();
  }
}
