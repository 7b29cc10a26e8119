import { FrameReader } from './frame-reader.ts';
import type { Frame } from './frame.ts';
import { layoutOf, readFrames } from './handshake/websocket-frames.ts';
import type { MakeStage } from './stage.ts';

/** The bits of a frame's first byte that only an extension sets, such as compression (RFC 6455, section 5.2). */
const EXTENSION_BITS = 0x70;
/** The server closes a connection that sends a larger frame. */
const LARGEST_FRAME = 65 * 1024 ** 2;

/**
 * Returns a stage that passes a WebSocket on unchanged, and reads the NATS protocol inside it. It calls `on.unreadable`
 * once, and reads no further, if the frames are compressed or are no WebSocket frames.
 */
export function websocketReader(on: { frame(frame: Frame): void; unreadable(): void }): MakeStage {
  return (out) => {
    const reader = new FrameReader();
    let held: Buffer[] = [];
    let [length, needed] = [0, 0];
    let isReadable = true;

    function read(bytes: Buffer): Buffer {
      // A client can send CONNECT before the server has answered its HTTP request.
      if (bytes.toString('latin1', 0, 5) === 'HTTP/') {
        const end = bytes.indexOf('\r\n\r\n');
        return end === -1 ? bytes : read(bytes.subarray(end + 4));
      }
      const { frames, rest } = readFrames(bytes);
      for (const frame of frames) {
        isReadable &&= ((frame.bytes[0] ?? 0) & EXTENSION_BITS) === 0;
        if (isReadable && frame.data !== null) reader.read(frame.data, on.frame);
      }
      needed = layoutOf(rest)?.end ?? 0;
      isReadable &&= needed <= LARGEST_FRAME;
      return rest;
    }

    return {
      full: false,
      push(chunk) {
        out.push(chunk);
        if (!isReadable) return;
        held.push(chunk);
        length += chunk.length;
        if (length < needed || length < 2) return;
        const rest = read(held.length === 1 ? chunk : Buffer.concat(held));
        held = isReadable && rest.length > 0 ? [rest] : [];
        length = rest.length;
        if (!isReadable) on.unreadable();
      },
      end: () => out.end(),
      takeAll: () => [],
    };
  };
}
