import { check } from '#broker/experiment/check/check.ts';
import type { History } from '#broker/experiment/history/history.ts';
import { readColumnFiles } from './column-files.ts';

/** The result that the forked process sends back to `checker.ts`. */
export interface Checked {
  ms: number;
  word: string;
  /** Peak memory of the process in bytes: Node itself, the history in columns, and the check. */
  peakBytes: number;
  /** Memory of the process before the check, in bytes: Node itself and the history. */
  heldBytes: number;
}

process.once('message', (dir: string) => {
  const history = readColumnFiles<History>(dir);
  const heldBytes = process.memoryUsage.rss();
  const at = performance.now();
  const verdict = check(history);
  const ms = performance.now() - at;
  const answer: Checked = {
    ms,
    word: `${verdict.word}: ${verdict.because}`,
    peakBytes: process.resourceUsage().maxRSS * 1024,
    heldBytes,
  };
  process.send?.(answer, () => process.disconnect?.());
});
