import type { ClientFrame, HostFrame } from '#platform/protocol/wire.ts';
import type { Transport } from './transport.ts';

/** What the preload script puts on `window` in Electron. */
export interface JetlabBridge {
  platform: string;
  send(frame: ClientFrame): void;
  /** Subscribes to the frames from the host, as JSON. Returns a function that unsubscribes. */
  onFrame(callback: (text: string) => void): () => void;
}

declare global {
  interface Window {
    jetlab?: JetlabBridge;
  }
}

/**
 * The transport over Electron's IPC. What the page sends before the host has started waits in the app. The
 * connection is lost only if the host exits.
 */
export function bridgeTransport(bridge: JetlabBridge): Transport {
  return {
    open(listener) {
      bridge.onFrame((text) => {
        const frame = JSON.parse(text) as HostFrame;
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
