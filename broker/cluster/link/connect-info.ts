import type { Socket } from 'node:net';
import { z } from 'zod';
import { FrameReader } from './frame-reader.ts';
import type { Frame } from './frame.ts';

/** The first byte of a TLS handshake. */
export const TLS_RECORD = 0x16;
/** The first byte that an MQTT client sends. */
const MQTT_CONNECT = 0x10;

const UNKNOWN = { name: null, lang: null, version: null };
const word = z.string().min(1).nullable().catch(null);
/**
 * The fields of CONNECT that the link keeps. All others are dropped, because CONNECT also carries the client's
 * credentials.
 */
const Connect = z.object({ name: word, lang: word, version: word }).catch(UNKNOWN);

/** What a client reports about itself in CONNECT. For an encrypted connection nothing is known. */
export interface ConnectInfo extends z.infer<typeof Connect> {
  /** `nats` is the NATS protocol on plain TCP. MQTT in a WebSocket is `mqtt`. */
  protocol: 'nats' | 'websocket' | 'tls' | 'mqtt';
}

/**
 * Parses a client's first line, without delaying its bytes. Calls `on.client` for a TLS handshake or a NATS operation,
 * which need not be CONNECT, and `on.wrongProtocol` for MQTT, WebSocket or HTTP. For any other line, it calls neither.
 */
export function readConnectInfo(
  socket: Socket,
  on: { client(connectInfo: ConnectInfo): void; wrongProtocol(reason: string): void },
): void {
  const reader = new FrameReader();
  const onData = (chunk: Buffer): void => {
    const isEncrypted = reader.waiting === 0 && chunk[0] === TLS_RECORD;
    const reason = reader.waiting === 0 ? wrongProtocol(chunk) : null;
    const frames: Frame[] = [];
    if (!isEncrypted && reason === null) {
      reader.read(chunk, (frame) => frames.push(frame));
      if (frames.length === 0) return;
    }
    socket.off('data', onData);
    const [first] = frames;
    if (reason !== null) on.wrongProtocol(reason);
    else if (isEncrypted) on.client({ ...UNKNOWN, protocol: 'tls' });
    else if (first?.verb) on.client(clientIn(first.verb === 'CONNECT' ? parseJson(first.arguments) : null));
  };
  socket.on('data', onData);
}

/** Extracts the client's name, language and version from the options of its CONNECT. */
export function clientIn(options: unknown): ConnectInfo {
  return { ...Connect.parse(options), protocol: 'nats' };
}

/**
 * Returns an explanation for the user if the first bytes on a NATS port are MQTT, WebSocket or HTTP; otherwise `null`.
 */
export function wrongProtocol(bytes: Buffer): string | null {
  const protocol = bytes[0] === MQTT_CONNECT ? 'MQTT' : bytes.toString('latin1', 0, 4) === 'GET ' ? 'WebSocket' : null;
  if (protocol === null) return null;
  return `It speaks ${protocol === 'MQTT' ? protocol : 'WebSocket or HTTP'}, and this port is for NATS clients. The ${protocol} listener has ports of its own.`;
}

/** Parses the JSON of a protocol line; `null` if it is not valid. */
export function parseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return null;
  }
}
