import { onServer } from '../jetstream/ask-once.ts';
import type { Login } from '../login/index.ts';
import { waitUntil } from '../wait/index.ts';

const ANSWER_MS = 2_000;

/**
 * Makes all servers send their statistics, and returns whether the server on this port has received those of `servers`
 * servers.
 *
 * A meta leader places nothing on a peer that is new, or whose route was closed, until that peer's next STATSZ event,
 * which can take 10 s. No monitor page shows this. A PING without a reply subject makes all servers send the event.
 */
export function exchangeStats(port: number, system: Login, servers: number): Promise<boolean> {
  return onServer(port, system, (connection) => {
    const senders = new Set<string>();
    connection.subscribe('$SYS.SERVER.*.STATSZ', {
      callback: (error, event) => void (error ?? senders.add(event.subject)),
    });
    connection.publish('$SYS.REQ.SERVER.PING');
    return waitUntil(() => senders.size >= servers, { timeoutMs: ANSWER_MS, everyMs: 10 });
  });
}
