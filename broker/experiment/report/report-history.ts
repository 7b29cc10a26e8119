import { Evidence } from '../check/evidence.ts';
import type { FaultRecord } from '../history/history.ts';
import { ACKED, INDETERMINATE, REFUSED } from '../history/outcome.ts';
import { readHistory } from './history-json.ts';
import { parseReport } from './report-file.ts';

/**
 * Answers questions about a report's history for any moment of the experiment. Times are milliseconds since its start.
 */
export interface ReportHistory {
  lengthMs: number;
  /** How many messages the publishers had created by `at`. */
  begun(at: number): number;
  /** How many operations had ended with this outcome by `at`. */
  ended(outcome: 'acked' | 'refused' | 'indeterminate', at: number): number;
  /** The longest time without an ack while messages waited, up to `at`. */
  longestGap(at: number): number;
  gaps: readonly { publisher: string; from: number; lengthMs: number }[];
  faults: readonly (Pick<FaultRecord, 'title' | 'resolved' | 'startedAt' | 'endedAt' | 'proof'> & {
    kind: string | null;
  })[];
}

/** Reads the history of a report. @throws JetlabError `report-unreadable` */
export function readReport(text: string, name: string): { run: unknown; history: ReportHistory } {
  const report = parseReport(text, name);
  const history = readHistory(report.history);
  const { operations } = history;
  const ends = { acked: [] as number[], refused: [] as number[], indeterminate: [] as number[] };
  const kinds = { [ACKED]: ends.acked, [REFUSED]: ends.refused, [INDETERMINATE]: ends.indeterminate };
  for (let row = 0; row < operations.length; row += 1) {
    const outcome = operations.outcome[row] ?? 0;
    kinds[outcome as keyof typeof kinds]?.push(operations.endedAt[row] ?? Number.NaN);
  }
  for (const column of Object.values(ends)) column.sort((a, b) => a - b);
  const begun = Float64Array.from(operations.invokedAt).sort();
  const gaps = new Evidence(history).gaps.map((gap) => ({
    publisher: history.publishers[gap.publisher]?.name ?? '',
    from: gap.startedAt,
    lengthMs: gap.lengthMs,
  }));
  return {
    run: report.run,
    history: {
      lengthMs: history.lengthMs,
      begun: (at) => countUpTo(begun, at),
      ended: (outcome, at) => countUpTo(ends[outcome], at),
      longestGap: (at) => Math.max(0, ...gaps.map((gap) => Math.min(gap.lengthMs, at - gap.from))),
      gaps,
      faults: history.faults.map((fault) => ({ ...fault, kind: fault.recipe?.kind ?? null })),
    },
  };
}

/** How many numbers of a sorted list are at most `limit`. */
function countUpTo(sorted: ArrayLike<number>, limit: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle] ?? 0) <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}
