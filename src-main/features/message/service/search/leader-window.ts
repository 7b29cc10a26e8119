import { readFromLeader } from '../leader-get.ts';
import type { Servers, StoredMessage } from '../stored-message.ts';
import type { SearchedMessage, Verdict } from './matcher.ts';
import type { SearchTask } from './protocol.ts';
import type { Window, WindowResult } from './window.ts';

/** Searches a range of sequences with one request to the leader per message. Used for streams without allow_direct. */
export async function readLeaderWindow(
  servers: Servers,
  task: SearchTask,
  window: Window,
  judge: (message: SearchedMessage) => Verdict,
  signal: AbortSignal,
): Promise<WindowResult> {
  const result: WindowResult = { end: window.end, scanned: 0, unjudged: 0, found: [] };
  const { filter } = task.query;
  if (filter === null) {
    const seqs = Array.from({ length: window.end - window.from }, (_, i) => window.from + i);
    for (const message of await Promise.all(seqs.map((seq) => ask({ seq })))) if (message) take(message);
    return result;
  }
  for (let from = window.from; from < window.end && !signal.aborted;) {
    const message = await ask({ seq: from, next_by_subj: filter });
    if (message === null || message.seq >= window.end) break;
    take(message);
    from = message.seq + 1;
  }
  return result;

  function take(message: StoredMessage): void {
    const verdict = judge({
      data: message.data,
      headers: () => message.headers,
      time: () => Date.parse(message.time),
    });
    result.scanned += 1;
    if (verdict === 'match') result.found.push(message);
    else if (verdict === 'unjudged') result.unjudged += 1;
  }

  function ask(query: { seq: number; next_by_subj?: string }): Promise<StoredMessage | null> {
    return readFromLeader(servers, task.stream, query);
  }
}
