import { onServer } from '../jetstream/ask-once.ts';
import type { Login } from '../login/index.ts';
import { waitUntil } from '../wait/index.ts';

const ANSWER_MS = 2_000;

/**
 * Makes all servers publish their STATSZ event now, by sending a PING without a reply subject. Returns whether the
 * server on `port` has received the event from at least `servers` servers. A meta leader places no replica on a new or
 * reconnected peer until that peer's next STATSZ event, which can take 10 s, and no monitor page shows this wait.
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
