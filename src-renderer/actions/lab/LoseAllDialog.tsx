import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { bytes, counted } from '#renderer/ui/figures.ts';

interface LoseAllDialogProps {
  title: string;
  word: string;
  confirmLabel: string;
  streams: readonly StreamSummary[];
  /** The dialog's text on what happens after the deletion, and what is kept. */
  after: string;
  run: (typed: string) => Promise<unknown>;
  onClose: () => void;
}

/** A dialog that lists what is lost when all streams are deleted. The user confirms by typing `word`. */
export function LoseAllDialog({ title, word, confirmLabel, streams, after, run, onClose }: LoseAllDialogProps) {
  const messages = streams.reduce((sum, stream) => sum + stream.messages, 0);
  const size = streams.reduce((sum, stream) => sum + stream.bytes, 0);
  return (
    <ConfirmDialog
      title={title}
      word={word}
      confirmLabel={confirmLabel}
      onConfirm={run}
      explain={(thrown) => toErrorData(thrown, title)}
      onClose={onClose}
    >
      <p>
        {streams.length === 0
          ? 'There are no streams, so nothing is lost.'
          : `${counted(streams.length, 'stream')} with ${counted(messages, 'message')} (${bytes(size)}) will be deleted on all nodes. You cannot undo this.`}
      </p>
      <p>{after}</p>
    </ConfirmDialog>
  );
}
