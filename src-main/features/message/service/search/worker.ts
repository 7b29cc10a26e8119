import { parentPort, workerData } from 'node:worker_threads';
import { translateClientError } from '#basics/errors/client-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { waitUntil } from '#basics/node/wait/index.ts';
import { NodeConnections } from '#platform/nats/node-connections.ts';
import { matcherOf } from './matcher.ts';
import type { SearchTask, SearchEvent } from './protocol.ts';
import { scanStream } from './scan.ts';

/** How long to wait for the connection to the first node, which is the stream's leader. */
const CONNECT_MS = 2_000;

/*
 * The worker thread that runs one search, on its own connections. Any message from the host asks it to stop, which it
 * does once the current range of sequences is read.
 */
const port = parentPort;
if (port === null) throw new Error('this file runs as a worker thread');
const task = workerData as SearchTask;
const stop = new AbortController();
port.on('message', () => stop.abort());

const post = (reported: SearchEvent): void => port.postMessage(reported);
try {
  const judge = matcherOf(task.query);
  const servers = new NodeConnections({ ...task, name: 'jetlab-search', subjects: [] });
  const [first] = task.servers;
  servers.prefer(task.servers.map(({ node }) => node));
  await waitUntil(() => !first || servers.liveOn(first.node) !== null, { timeoutMs: CONNECT_MS, everyMs: 5 });
  await scanStream(servers, task, judge, post, stop.signal);
  await servers.close();
  post({ at: 'done' });
} catch (error) {
  const known = translateClientError(error, { request: `the search of ${task.stream}`, stream: task.stream });
  post({ at: 'failed', error: toErrorData(known, 'message.search') });
}
port.close();
