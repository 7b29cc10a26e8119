import { messagesOf } from '#platform/protocol/long-frame.ts';
import type { HostFrame } from '#platform/protocol/wire.ts';
import type { Connection, Transport, TransportListener } from './transport.ts';

const FIRST_RETRY_MS = 250;
const LONGEST_RETRY_MS = 5_000;
/**
 * The WebSocket close code for a policy violation (RFC 6455). The host uses it when the token, Origin or Host is wrong.
 */
const REFUSED = 1008;

interface SocketOptions {
  url: string;
  /**
   * The credential for the first message: the host's token, or a one-time pass that is exchanged for it. `null` if this
   * window was never given one.
   */
  token: string | null;
  /** Called when the host has exchanged a pass for the token. */
  onToken: (token: string) => void;
}

/**
 * Connects a browser tab to the host over a loopback WebSocket. Authenticates with the token first, and reconnects with
 * back-off.
 */
export function socketTransport({ url, token: given, onToken }: SocketOptions): Transport {
  let token = given;
  let socket: WebSocket | null = null;
  let isOpen = false;
  let retryMs = FIRST_RETRY_MS;
  let retry: ReturnType<typeof setTimeout> | undefined;
  let lastReceivedAt = Date.now();
  let listener: TransportListener;

  const notify = (connection: Connection) => listener.onConnection(connection);

  const connect = () => {
    clearTimeout(retry);
    const current = new WebSocket(url);
    socket = current;
    current.addEventListener('message', ({ data }: MessageEvent<string>) => {
      if (socket !== current) return;
      lastReceivedAt = Date.now();
      const frame = JSON.parse(data) as HostFrame;
      if (frame.t === 'welcome') {
        if (frame.token !== undefined) {
          token = frame.token;
          onToken(token);
        }
        isOpen = true;
        retryMs = FIRST_RETRY_MS;
        notify({ at: 'open', since: lastReceivedAt });
      }
      listener.onFrame(frame);
    });
    current.addEventListener('open', () => current.send(JSON.stringify({ t: 'hello', token })));
    current.addEventListener('close', (event) => {
      if (socket !== current) return;
      isOpen = false;
      if (event.code === REFUSED) {
        notify({ at: 'refused', reason: event.reason || 'the host did not accept this window' });
        return;
      }
      notify({ at: 'lost', since: lastReceivedAt, retryAt: Date.now() + retryMs });
      retry = setTimeout(connect, retryMs);
      retryMs = Math.min(retryMs * 2, LONGEST_RETRY_MS);
    });
  };

  return {
    open(reported) {
      listener = reported;
      if (token === null) {
        notify({ at: 'refused', reason: 'this address has no token' });
        return;
      }
      notify({ at: 'connecting' });
      connect();
      // Reconnect at once when the network returns, for example after a laptop wakes up.
      addEventListener('online', () => {
        if (!isOpen) connect();
      });
    },
    send(frame) {
      if (isOpen) for (const message of messagesOf(frame)) socket?.send(message);
    },
  };
}
