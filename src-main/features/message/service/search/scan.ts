import type { MessageRow } from '../../model/message.ts';
import { messageRow } from '../message-row.ts';
import { requireWhole } from '../require-whole.ts';
import type { Servers } from '../stored-message.ts';
import { readDirectWindow } from './direct-window.ts';
import { readLeaderWindow } from './leader-window.ts';
import type { SearchedMessage, Verdict } from './matcher.ts';
import type { SearchTask, SearchEvent } from './protocol.ts';
import type { ReadWindow, WindowResult } from './window.ts';

/**
 * The number of ranges that are read in parallel, so that the server works while this thread checks the previous range.
 */
const AHEAD = 3;
const NOTIFY_MS = 200;

type Progress = Extract<SearchEvent, { at: 'progress' }>;

/**
 * Reads a stream from `from` to `to` without a consumer and checks each message. It reads ranges of some thousand
 * messages, three at a time, and reports its progress every 200 ms.
 *
 * The results of the ranges are counted in order, so `nextSeq` is exact: every message before it was checked once.
 *
 * @throws JetlabError `read-incomplete` if the stream has more messages than were checked
 */
export async function scanStream(
  servers: Servers,
  task: SearchTask,
  judge: (message: SearchedMessage) => Verdict,
  notify: (progress: Progress) => void,
  signal: AbortSignal,
): Promise<void> {
  const { read, messages } = task.allowDirect ? DIRECT : BY_LEADER;
  const span = Math.max(1, Math.round(messages / Math.max(task.density, 1e-6)));
  const inFlight: Promise<WindowResult>[] = [];
  let nextFrom = task.from;
  const begin = (): void => {
    if (nextFrom > task.to) return;
    const window = { from: nextFrom, end: Math.min(task.to + 1, nextFrom + span) };
    nextFrom = window.end;
    const result = read(servers, task, window, judge, signal);
    // The error is reported when this range is awaited, in order. Until then, Node must not treat it as an unhandled
    // rejection.
    result.catch(() => undefined);
    inFlight.push(result);
  };
  for (let i = 0; i < AHEAD; i += 1) begin();

  const reported = { scanned: 0, found: 0, unjudged: 0, nextSeq: task.from };
  let rows: MessageRow[] = [];
  let rowsLeft = task.maxRows;
  let reportedAt = performance.now();
  for (let next = inFlight.shift(); next !== undefined; next = inFlight.shift()) {
    const window = await next;
    if (signal.aborted) break;
    begin();
    reported.scanned += window.scanned;
    reported.found += window.found.length;
    reported.unjudged += window.unjudged;
    reported.nextSeq = window.end;
    for (const message of window.found.slice(0, rowsLeft)) rows.push(messageRow(message, () => []));
    rowsLeft -= Math.min(rowsLeft, window.found.length);
    if (performance.now() - reportedAt < NOTIFY_MS && inFlight.length > 0) continue;
    reportedAt = performance.now();
    notify({ at: 'progress', ...reported, rows });
    rows = [];
  }
  if (rows.length > 0 || signal.aborted) notify({ at: 'progress', ...reported, rows });
  if (signal.aborted) return;
  const range = { stream: task.stream, subject: task.query.filter, from: task.begun.from, to: task.to };
  await requireWhole(servers, range, task.begun.scanned + reported.scanned);
}

const DIRECT: { read: ReadWindow; messages: number } = { read: readDirectWindow, messages: 5_000 };
const BY_LEADER: { read: ReadWindow; messages: number } = { read: readLeaderWindow, messages: 64 };
