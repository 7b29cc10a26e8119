import type { ClientFrame, HostFrame } from '#platform/protocol/wire.ts';
import type { Transport } from './transport.ts';

/** What the preload script puts on `window` in Electron. */
export interface JetlabBridge {
  platform: string;
  send(frame: ClientFrame): void;
  /** Subscribes to the frames from the host. Returns a function that unsubscribes. */
  onFrame(callback: (frame: HostFrame) => void): () => void;
}

declare global {
  interface Window {
    jetlab?: JetlabBridge;
  }
}

/**
 * The transport over Electron's IPC. It is normally open for the window's whole life. The connection is lost only if
 * the lab runs in another process and that process exits.
 */
export function bridgeTransport(bridge: JetlabBridge): Transport {
  return {
    open(listener) {
      bridge.onFrame((frame) => {
        const now = Date.now();
        if (frame.t !== 'reach') listener.onFrame(frame);
        else
          listener.onConnection(frame.isOpen ? { at: 'open', since: now } : { at: 'lost', since: now, retryAt: now });
      });
      listener.onConnection({ at: 'open', since: Date.now() });
    },
    send: (frame) => bridge.send(frame),
  };
}
