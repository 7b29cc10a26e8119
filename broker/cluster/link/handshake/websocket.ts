import { allowsOrigin } from '../model/listeners.ts';
import { CHECKED_ORIGIN, type Admission, type Handshake, type Refused } from './handshake.ts';
import { mqttHandshake } from './mqtt.ts';
import { natsHandshake } from './nats.ts';
import { CLOSE_FRAME, readFrames, serverFrame } from './websocket-frames.ts';

const ORIGIN_HEADER = /^(?:sec-websocket-)?origin:/i;

/**
 * Reads the HTTP request that opens a WebSocket, and then the CONNECT in its first frames. The link checks the origin,
 * because nats-server compares origins exactly and so cannot allow every port of localhost.
 */
export function websocketHandshake({ origins, logins }: Admission): Handshake {
  return (bytes) => {
    if (!'GET '.startsWith(bytes.toString('latin1', 0, 4)))
      return refused(400, 'It does not speak WebSocket without TLS. Its address must begin with ws://.');
    const end = bytes.indexOf('\r\n\r\n');
    if (end === -1) return null;
    const [request = '', ...headers] = bytes.toString('latin1', 0, end).split(/\r?\n/);
    // A request without an origin is allowed. It does not come from a browser, and any other program could fake an
    // allowed origin anyway.
    const origin = headers
      .filter((header) => ORIGIN_HEADER.test(header))
      .map((header) => header.replace(ORIGIN_HEADER, '').trim())
      .find((value) => !allowsOrigin(origins, value));
    if (origin !== undefined) return refused(403, describeOrigin(origin));
    const passed = [request, ...headers.filter((header) => !ORIGIN_HEADER.test(header)), `Origin: ${CHECKED_ORIGIN}`];
    const inner = /^GET \S*\/mqtt[ ?]/.test(request) ? mqttHandshake(logins) : natsHandshake(logins);
    return { length: end + 4, pass: Buffer.from(`${passed.join('\r\n')}\r\n\r\n`, 'latin1'), next: inFrames(inner) };
  };
}

function describeOrigin(origin: string): string {
  return /^[\w+.-]+:\/\/[\w.:[\]-]{1,200}$/.test(origin)
    ? `The origin ${origin} is not allowed. Add it to the origins of the WebSocket listener.`
    : 'Its page has no origin, like a file that is opened directly. Serve the page from localhost.';
}

function refused(status: 400 | 403, reason: string): Refused {
  const head = `HTTP/1.1 ${status} ${status === 400 ? 'Bad Request' : 'Forbidden'}`;
  const answer = `${head}\r\nContent-Type: text/plain\r\nX-Content-Type-Options: nosniff\r\nConnection: close\r\n\r\n${reason}\n`;
  return { reason, answer: Buffer.from(answer) };
}

/** Wraps the handshake `inner` so that it reads the payloads of WebSocket frames instead of the raw bytes. */
function inFrames(inner: Handshake): Handshake {
  return (bytes) => {
    const payload = Buffer.concat(readFrames(bytes).frames.flatMap(({ data }) => data ?? []));
    const result = payload.length === 0 ? null : inner(payload);
    if (result === null) return null;
    if ('client' in result)
      return result.client.protocol === 'nats' ? { client: { ...result.client, protocol: 'websocket' } } : result;
    if (!('answer' in result)) return result;
    return { ...result, answer: Buffer.concat([serverFrame(result.answer), CLOSE_FRAME]) };
  };
}
