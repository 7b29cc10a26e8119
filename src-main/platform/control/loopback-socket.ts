import { connect, type Socket } from 'node:net';

/*
 * A minimal WebSocket client (RFC 6455) for a host on this machine. A `jetlab` command may take at most twice as long
 * as an empty Node program. Loading the `ws` library would use up most of that time, because it imports TLS, HTTP and
 * zlib.
 *
 *     request ──► 101 … \r\n\r\n, then frames:  FIN+opcode | length | payload
 */
const TEXT = 0x1;
const BINARY = 0x2;
const CLOSE = 0x8;
const PING = 0x9;
const PONG = 0xa;
const FIN = 0x80;
const MASKED = 0x80;
/**
 * A mask of zeros, which leaves the payload unchanged. WebSocket clients must mask their payload so that proxies do not
 * mistake it for HTTP, but there are no proxies on loopback.
 */
const NO_MASK = [0, 0, 0, 0];
/** The server checks only the format of this key. The host proves its identity after the handshake. */
const KEY = 'amV0bGFiIGNvbnRyb2wgIQ==';

export class LoopbackSocket {
  onText: (text: string) => void = () => {};
  onClose: () => void = () => {};
  readonly #socket: Socket;
  #isOpen = false;
  #waiting: Buffer[] = [];
  #size = 0;
  /** How many bytes must be buffered before there is anything to parse. */
  #needed = 0;
  /** The earlier frames of a fragmented message. */
  #parts: Buffer[] = [];

  /**
   * @param first the first message, which is sent together with the upgrade request. If the server refuses the upgrade,
   * the socket closes
   */
  constructor(port: number, path: string, first: string) {
    const buffer = Buffer.allocUnsafe(65_536);
    // Read with the `onread` option of the socket. That makes each CLI command a millisecond faster than reading a
    // stream.
    const callback = (size: number): boolean => {
      this.#read(Buffer.from(buffer.subarray(0, size)));
      return true;
    };
    this.#socket = connect({ port, host: '127.0.0.1', noDelay: true, onread: { buffer, callback } });
    this.#socket.on('error', () => {});
    this.#socket.on('close', () => this.onClose());
    this.#write(
      `GET ${path} HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n` +
        `Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: ${KEY}\r\n\r\n`,
    );
    this.send(first);
  }

  get isOpen(): boolean {
    return this.#isOpen && !this.#socket.destroyed;
  }

  send(message: string | Uint8Array): void {
    if (typeof message === 'string') this.#sendFrame(TEXT, Buffer.from(message));
    else this.#sendFrame(BINARY, message);
  }

  /** Closes without waiting, and discards data that was written in the same tick. */
  close(): void {
    this.onText = () => {};
    this.#socket.destroy();
  }

  #read(bytes: Buffer): void {
    this.#waiting.push(bytes);
    this.#size += bytes.length;
    if (this.#size < this.#needed) return;
    const all = Buffer.concat(this.#waiting);
    const rest = this.#isOpen ? this.#readFrames(all) : this.#readAnswer(all);
    this.#waiting = [rest];
    this.#size = rest.length;
  }

  #readAnswer(bytes: Buffer): Buffer {
    const end = bytes.indexOf('\r\n\r\n');
    if (end < 0) return bytes;
    if (!bytes.toString('latin1', 0, end).startsWith('HTTP/1.1 101 ')) {
      this.#socket.destroy();
      return Buffer.alloc(0);
    }
    this.#isOpen = true;
    return this.#readFrames(bytes.subarray(end + 4));
  }

  /** Reads all complete frames, and returns the remaining bytes. */
  #readFrames(bytes: Buffer): Buffer {
    for (let at = 0; ;) {
      const frame = frameAt(bytes, at);
      this.#needed = frame.end - at;
      if (frame.end > bytes.length) return bytes.subarray(at);
      this.#receive(frame.head, bytes.subarray(frame.start, frame.end));
      at = frame.end;
    }
  }

  #receive(head: number, payload: Buffer): void {
    const opcode = head & 0xf;
    if (opcode === PING) this.#sendFrame(PONG, payload);
    else if (opcode === CLOSE) this.close();
    if (opcode > BINARY) return;
    this.#parts.push(payload);
    if ((head & FIN) === 0) return;
    const whole = Buffer.concat(this.#parts);
    this.#parts = [];
    this.onText(whole.toString());
  }

  #sendFrame(opcode: number, payload: Uint8Array): void {
    const [length = 0, ...more] = lengthBytes(payload.length);
    const head = Buffer.of(FIN | opcode, MASKED | length, ...more, ...NO_MASK);
    this.#write(Buffer.concat([head, payload]));
  }

  /** Data that is written in the same tick is sent together. */
  #write(bytes: Buffer | string): void {
    this.#socket.cork();
    this.#socket.write(bytes);
    process.nextTick(() => this.#socket.uncork());
  }
}

/** Encodes the length of a frame. A length up to 125 takes one byte; 126 and 127 announce two or eight more bytes. */
function lengthBytes(length: number): number[] {
  if (length < 126) return [length];
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt(length));
  return length < 65_536 ? [126, ...bytes.subarray(6)] : [127, ...bytes];
}

/**
 * Returns the offsets at which a frame's payload starts and ends. `end` lies beyond `bytes` if the frame is incomplete.
 */
function frameAt(bytes: Buffer, at: number): { head: number; start: number; end: number } {
  const have = bytes.length - at;
  const short = have < 2 ? 0 : (bytes[at + 1] ?? 0) & 0x7f;
  const start = at + (short === 127 ? 10 : short === 126 ? 4 : 2);
  if (bytes.length < start) return { head: 0, start, end: start };
  const length =
    short === 127 ? Number(bytes.readBigUInt64BE(at + 2)) : short === 126 ? bytes.readUInt16BE(at + 2) : short;
  return { head: bytes[at] ?? 0, start, end: start + length };
}
