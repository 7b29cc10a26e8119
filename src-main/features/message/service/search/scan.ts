import type { Frame } from '#broker/cluster/link/frame.ts';
import { messageRow } from '../message-row.ts';
import { readRawRange } from '../range/read-range.ts';
import { requireWhole } from '../range/require-whole.ts';
import type { Servers, StoredMessage } from '../stored-message.ts';
import type { Verdict } from './matcher.ts';
import type { Progress, SearchRange } from './protocol.ts';

const NOTIFY_MS = 200;

interface ScanOptions {
  mayMatch: (frame: Frame) => boolean;
  judge: (message: StoredMessage) => Verdict;
  maxRows: number;
  notify: (progress: Progress) => void;
  signal: AbortSignal;
}

/**
 * Checks each message of a range. It reports the first match at once, and its progress every 200 ms. `nextSeq` is
 * exact: every message before it was checked once. The end is `uncounted` if the leader did not say
 * how many there are.
 *
 * @throws JetlabError `read-incomplete` if the stream has more messages than were checked
 */
export async function scanRange(
  servers: Servers,
  range: SearchRange,
  { mayMatch, judge, maxRows, notify, signal }: ScanOptions,
): Promise<'whole' | 'uncounted' | 'stopped'> {
  const { stream, allowDirect, begun } = range;
  let [scanned, found, reportedAt] = [0, 0, performance.now()];
  let part = noProgress(range.from);
  const report = (): void => {
    notify(part);
    [part, reportedAt] = [noProgress(part.nextSeq), performance.now()];
  };
  try {
    for await (const messages of readRawRange(servers, range, { signal, allowDirect })) {
      if (signal.aborted) return 'stopped';
      const hadNone = found === 0;
      for (const raw of messages) {
        part.nextSeq = raw.seq + 1;
        if (raw.frame !== null && !mayMatch(raw.frame)) continue;
        const message = raw.decode();
        const verdict = judge(message);
        if (verdict === 'unjudged') part.unjudged += 1;
        if (verdict !== 'match') continue;
        part.found += 1;
        if ((found += 1) <= maxRows) part.rows.push({ ...messageRow(message, () => []), stream });
      }
      part.scanned += messages.length;
      scanned += messages.length;
      if ((hadNone && found > 0) || performance.now() - reportedAt >= NOTIFY_MS) report();
    }
    part.nextSeq = Math.max(part.nextSeq, range.to + 1);
  } finally {
    report();
  }
  const isCounted = await requireWhole(servers, { ...range, from: begun.from }, begun.scanned + scanned);
  return isCounted ? 'whole' : 'uncounted';
}

function noProgress(nextSeq: number): Progress {
  return { scanned: 0, found: 0, unjudged: 0, nextSeq, rows: [] };
}
