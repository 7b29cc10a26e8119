import { formatBytes } from '#basics/text/bytes.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { Transfer } from '#features/stream/model/stream.ts';

interface TransferLabels {
  /** The progress from 0 to 1; 0 while the total is unknown. */
  share: number;
  figure: string;
  /** The progress as a full sentence, for screen reader announcements. */
  text: string;
}

/** The progress of a backup or restore in words. */
export function describeTransfer({ kind, stream, state, bytes, total }: Transfer): TransferLabels {
  const what = kind === 'backup' ? `Backup of ${stream}` : `Restore of ${stream}`;
  switch (state.at) {
    case 'running': {
      const figure = total === null ? formatBytes(bytes) : `${formatBytes(bytes)} of ${formatBytes(total)}`;
      return {
        share: total !== null && total > 0 ? Math.min(1, bytes / total) : 0,
        figure,
        text: `${what}: ${figure}.`,
      };
    }
    case 'done': {
      const figure = formatCountOf(state.messages, 'message');
      return { share: 1, figure, text: `${what} is done: ${figure}.` };
    }
    case 'cancelled':
      return { share: 0, figure: 'cancelled', text: `${what} was cancelled.` };
    case 'failed':
      return { share: 0, figure: 'failed', text: `${what} failed. ${state.message}` };
  }
}

/** Transfers that were running in `before` and have ended in `after`. */
export function newlyEnded(before: readonly Transfer[], after: readonly Transfer[]): Transfer[] {
  const ran = new Set(before.filter((item) => item.state.at === 'running').map((item) => item.id));
  return after.filter((item) => item.state.at !== 'running' && ran.has(item.id));
}
