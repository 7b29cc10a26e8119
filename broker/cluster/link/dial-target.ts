import { connect, type Socket } from 'node:net';

/**
 * How long and how often a link retries connecting to the server behind it while that server is down. If all values are
 * 0, the link tries only once.
 */
export interface DialTimeouts {
  /** Time between two attempts during the first `quickForMs`. */
  quickEachMs: number;
  quickForMs: number;
  /** Time between two attempts once `quickForMs` is over. The attempts stop `forMs` after the first one. */
  eachMs: number;
  forMs: number;
}

/**
 * How a route link retries while the server behind it is not listening yet. Without retries the link would reset the
 * connection, and the connecting server would wait a second before its next attempt. The first retries are quick:
 * servers that start together all listen within 50 ms, and need their routes for the first election, which starts after
 * 100 to 800 ms (`server/raft.go`).
 */
export const ROUTE_TIMEOUTS: DialTimeouts = { quickEachMs: 10, quickForMs: 1_000, eachMs: 50, forMs: 10_000 };
/** Client links do not retry, because an application has its own list of servers and tries the next one. */
export const CLIENT_TIMEOUTS: DialTimeouts = { quickEachMs: 0, quickForMs: 0, eachMs: 0, forMs: 0 };

export interface Dial {
  /** Stops the attempt. `onAnswer` is not called after this. */
  cancel(): void;
}

/** Connects to the port on 127.0.0.1. `onAnswer` gets the connected socket, or `null` after the time limit. */
export function dialTarget(port: number, timeouts: DialTimeouts, onAnswer: (target: Socket | null) => void): Dial {
  const startedAt = performance.now();
  let timer: NodeJS.Timeout | null = null;
  let current: Socket | null = null;

  const attempt = (): void => {
    const socket = connect({ host: '127.0.0.1', port, noDelay: true, allowHalfOpen: true });
    current = socket;
    const onRefused = (): void => {
      socket.destroy();
      current = null;
      const waitedMs = performance.now() - startedAt;
      if (waitedMs >= timeouts.forMs) onAnswer(null);
      else timer = setTimeout(attempt, waitedMs < timeouts.quickForMs ? timeouts.quickEachMs : timeouts.eachMs);
    };
    socket.once('error', onRefused);
    socket.once('connect', () => {
      socket.off('error', onRefused);
      current = null;
      onAnswer(socket);
    });
  };
  attempt();

  return {
    cancel: () => {
      if (timer !== null) clearTimeout(timer);
      current
        ?.removeAllListeners()
        .on('error', () => undefined)
        .destroy();
      timer = current = null;
    },
  };
}
