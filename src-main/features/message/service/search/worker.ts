import { parentPort, workerData } from 'node:worker_threads';
import { translateClientError } from '#basics/errors/client-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { waitUntil } from '#basics/node/wait/index.ts';
import { NodeConnections } from '#platform/nats/node-connections.ts';
import { matcherOf } from './matcher.ts';
import type { Progress, SearchTask, SearchEvent } from './protocol.ts';
import { scanRange } from './scan.ts';
import { textFilterOf } from './text-filter.ts';

/** How long to wait for the connection to the first node, which is the stream's leader. */
const CONNECT_MS = 2_000;

/*
 * The worker thread that runs one search, on its own connections. Any message from the host asks it to stop, which it
 * does once the current batch is read.
 */
const port = parentPort;
if (port === null) throw new Error('this file runs as a worker thread');
const task = workerData as SearchTask;
const stop = new AbortController();
port.on('message', () => stop.abort());

const post = (reported: SearchEvent): void => port.postMessage(reported);
const servers = new NodeConnections({ ...task, name: 'jetlab-search', subjects: [] });
const [first] = task.servers;
servers.prefer(task.servers.map(({ node }) => node));
await waitUntil(() => !first || servers.liveOn(first.node) !== null, { timeoutMs: CONNECT_MS, everyMs: 5 });
const end = await searchRanges();
await servers.close();
post(end);
port.close();

async function searchRanges(): Promise<SearchEvent> {
  const judge = matcherOf(task.query, { inSubjects: task.isEverywhere });
  const mayMatch = textFilterOf(task.query);
  let { maxRows } = task;
  const notify = (progress: Progress): void => {
    maxRows -= progress.rows.length;
    post({ at: 'progress', ...progress });
  };
  for (const range of task.ranges) {
    try {
      const ending = await scanRange(servers, range, { mayMatch, judge, maxRows, notify, signal: stop.signal });
      if (ending === 'stopped') break;
      post({ at: 'next', isCounted: ending === 'whole' });
    } catch (thrown) {
      // A stop also ends the wait for a leader.
      if (stop.signal.aborted) break;
      const known = translateClientError(thrown, { request: `the search of ${range.stream}`, stream: range.stream });
      const error = toErrorData(known, 'message.search');
      if (!task.isEverywhere) return { at: 'failed', error };
      post({ at: 'skipped', error });
    }
  }
  return { at: 'ended' };
}
