const [FINAL_BINARY, CONTROL, MASKED] = [0x82, 0x08, 0x80];
/** In the second byte of a frame, these values say that the length follows in two or in eight bytes. */
const [TWO_BYTES, EIGHT_BYTES] = [126, 127];

/** A close frame with the status 1000. */
export const CLOSE_FRAME = Buffer.from([0x88, 2, 0x03, 0xe8]);

/** A frame of a WebSocket (RFC 6455, section 5.2). */
interface WebSocketFrame {
  bytes: Buffer;
  /** The unmasked payload; `null` for a control frame, such as a ping. */
  data: Buffer | null;
}

/** Returns the complete frames at the beginning of the bytes, and the bytes that follow them. */
export function readFrames(bytes: Buffer): { frames: WebSocketFrame[]; rest: Buffer } {
  const frames: WebSocketFrame[] = [];
  let rest = bytes;
  for (let frame = frameAt(rest); frame !== null; frame = frameAt(rest)) {
    frames.push(frame);
    rest = rest.subarray(frame.bytes.length);
  }
  return { frames, rest };
}

/** Wraps data into a frame as a server sends it. */
export function serverFrame(data: Buffer): Buffer {
  const size = data.length < TWO_BYTES ? data.length : data.length < 2 ** 16 ? TWO_BYTES : EIGHT_BYTES;
  const length = Buffer.alloc(lengthBytes(size));
  if (size === TWO_BYTES) length.writeUInt16BE(data.length);
  if (size === EIGHT_BYTES) length.writeBigUInt64BE(BigInt(data.length));
  return Buffer.concat([Buffer.from([FINAL_BINARY, size]), length, data]);
}

/** Where the masking key and the payload of the first frame begin, and where it ends; `null` until its header is whole. */
export function layoutOf(bytes: Buffer): { keyAt: number; start: number; end: number } | null {
  const second = bytes[1] ?? 0;
  const size = second & ~MASKED;
  const keyAt = 2 + lengthBytes(size);
  const start = keyAt + (second & MASKED ? 4 : 0);
  if (start > bytes.length) return null;
  const length =
    size === EIGHT_BYTES ? Number(bytes.readBigUInt64BE(2)) : size === TWO_BYTES ? bytes.readUInt16BE(2) : size;
  return { keyAt, start, end: start + length };
}

function frameAt(bytes: Buffer): WebSocketFrame | null {
  const layout = layoutOf(bytes);
  if (layout === null || layout.end > bytes.length) return null;
  const { keyAt, start, end } = layout;
  const first = bytes[0] ?? 0;
  const [key, payload] = [bytes.subarray(keyAt, start), bytes.subarray(start, end)];
  const data = key.length === 0 ? payload : unmasked(payload, key);
  return { bytes: bytes.subarray(0, end), data: first & CONTROL ? null : data };
}

function unmasked(payload: Buffer, key: Buffer): Buffer {
  const data = Buffer.allocUnsafe(payload.length);
  for (let at = 0; at < data.length; at++) data[at] = (payload[at] ?? 0) ^ (key[at & 3] ?? 0);
  return data;
}

function lengthBytes(size: number): number {
  return size === EIGHT_BYTES ? 8 : size === TWO_BYTES ? 2 : 0;
}
