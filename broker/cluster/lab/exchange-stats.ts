import { waitUntil } from '#basics/node/wait/index.ts';
import { onServer } from '../jetstream/ask-once.ts';
import type { Login } from '../login/index.ts';

const ANSWER_MS = 2_000;

/**
 * Makes all servers publish their STATSZ event now, by publishing to `$SYS.REQ.SERVER.PING` without a reply subject.
 * Returns whether the server on `port` has received such events from at least the number of servers given in `servers`.
 *
 * This avoids a wait of up to 10 s that no monitoring endpoint shows: a meta leader places no replica on a new or
 * reconnected peer until that peer's next STATSZ event.
 */
export function exchangeStats(port: number, system: Login, servers: number): Promise<boolean> {
  return onServer(port, system, (connection) => {
    const senders = new Set<string>();
    connection.subscribe('$SYS.SERVER.*.STATSZ', {
      callback: (error, event) => {
        if (!error) senders.add(event.subject);
      },
    });
    connection.publish('$SYS.REQ.SERVER.PING');
    return waitUntil(() => senders.size >= servers, { timeoutMs: ANSWER_MS, everyMs: 10 });
  });
}
