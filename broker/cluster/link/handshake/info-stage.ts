import { z } from 'zod';
import { parseJson } from '../connect-info.ts';
import { FrameReader } from '../frame-reader.ts';
import type { Frame } from '../frame.ts';
import type { MakeStage } from '../stage.ts';
import { readFrames, serverFrame } from './websocket-frames.ts';

const Info = z.looseObject({ connect_urls: z.array(z.string()).optional() });
const NOTHING = Buffer.alloc(0);

/** Takes the next bytes of a server, and returns those that can pass now. */
type Rewrite = (chunk: Buffer) => Buffer;

/**
 * Returns a stage that rewrites each INFO sent to a client on the network. It fixes two problems.
 *
 * First, INFO lists the client links with the address 127.0.0.1. After a failover, the client would dial its own
 * machine and find nothing, or another lab. Second, some clients send their login only if INFO asks for one, which it
 * does not in a lab without authentication.
 *
 * @param address the address of this computer that the client has connected to
 */
export function infoStage(protocol: 'nats' | 'websocket', address: string): MakeStage {
  return (out) => {
    const rewrite = protocol === 'nats' ? rewriteInfo(address) : inFrames(rewriteInfo(address));
    return {
      full: false,
      push(chunk) {
        const bytes = rewrite(chunk);
        if (bytes.length > 0) out.push(bytes);
      },
      end: () => out.end(),
      takeAll: () => [],
    };
  };
}

function rewriteInfo(address: string): Rewrite {
  const reader = new FrameReader();
  const rewritten = ({ verb, bytes, start, end }: Frame): Buffer => {
    const info = verb === 'INFO' && Info.safeParse(parseJson(bytes.toString('utf8', start + verb.length, end))).data;
    if (!info) return bytes.subarray(start, end);
    const urls = info.connect_urls?.map((url) => url.replace(/^127\.0\.0\.1(?=:)/, address));
    return Buffer.from(`INFO ${JSON.stringify({ ...info, auth_required: true, connect_urls: urls })}\r\n`);
  };
  return (chunk) => {
    const frames: Buffer[] = [];
    reader.read(chunk, (frame) => frames.push(rewritten(frame)));
    return Buffer.concat(frames);
  };
}

/**
 * Wraps `inner` so that it rewrites the payloads of WebSocket frames. The HTTP upgrade response passes unchanged, and
 * so does a WebSocket that carries MQTT.
 */
function inFrames(inner: Rewrite): Rewrite {
  let state: 'http' | 'first-frame' | 'nats' | 'other' = 'http';
  let held: Buffer = NOTHING;
  return (chunk) => {
    if (state === 'other') return chunk;
    held = Buffer.concat([held, chunk]);
    const parts: Buffer[] = [];
    if (state === 'http') {
      const end = held.indexOf('\r\n\r\n');
      if (end === -1) return NOTHING;
      state = held.toString('latin1', 0, end).startsWith('HTTP/1.1 101') ? 'first-frame' : 'other';
      parts.push(held.subarray(0, end + 4));
      held = held.subarray(end + 4);
    }
    const { frames, rest } = readFrames(held);
    if (state === 'first-frame' && frames[0])
      state = frames[0].data?.toString('latin1', 0, 4) === 'INFO' ? 'nats' : 'other';
    if (state === 'other') return Buffer.concat([...parts, held]);
    held = rest;
    return Buffer.concat([
      ...parts,
      ...frames.map(({ bytes, data }) => (data === null ? bytes : serverFrame(inner(data)))),
    ]);
  };
}
