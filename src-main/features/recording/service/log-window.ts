import type { LogLine, NodeName } from '#broker/cluster/lab/model/node.ts';
import type { RecordingStore, Stretch } from './recording-store.ts';

/** How many chunks to search backwards for log lines, which is about an hour. */
const MAX_STRETCHES = 60;

/**
 * Returns the newest log lines of the nodes up to a moment, oldest first, and how many lines in that period were not
 * recorded.
 */
export async function logWindow(
  store: RecordingStore,
  start: Stretch,
  options: { until: number; nodes: readonly NodeName[]; limit: number },
): Promise<{ lines: LogLine[]; dropped: number }> {
  const found: LogLine[] = [];
  let dropped = 0;
  let stretch: Stretch | null = start;
  for (let i = 0; stretch !== null && found.length < options.limit && i < MAX_STRETCHES; i += 1) {
    const here: LogLine[] = [];
    for (const line of stretch.lines) {
      dropped += line.t <= options.until ? (line.lost ?? 0) : 0;
      for (const item of line.l ?? [])
        if (item.at <= options.until && options.nodes.includes(item.node)) here.push(item);
    }
    found.unshift(...here);
    stretch = found.length < options.limit ? await store.stretchBefore(stretch) : null;
  }
  const lines = found.toSorted((a, b) => a.at - b.at || a.seq - b.seq).slice(-options.limit);
  return { lines, dropped };
}
