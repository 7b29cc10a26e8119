import { describeMemoryLoss, type Stops } from '#features/stream/model/memory-loss.ts';
import { useTopic } from '#renderer/host/index.ts';
import { Note } from '#renderer/ui/Note.tsx';

interface MemoryLossNoteProps {
  /** The beginning of the warning: "Saving stops the lab". */
  cause: string;
  stops: Stops;
  /** A sentence to add to the warning. */
  note?: string;
}

/**
 * Warns if stopping the servers in `stops` would lose the messages of streams with memory storage. Otherwise renders
 * nothing.
 */
export function MemoryLossNote({ cause, stops, note }: MemoryLossNoteProps) {
  const lab = useTopic('lab.snapshot', null);
  const streams = useTopic('stream.list', null) ?? [];
  const loss = lab && describeMemoryLoss(streams, lab, stops);
  return loss ? (
    <Note kind="late">
      {cause}, which {loss}. {note} You cannot undo this.
    </Note>
  ) : null;
}
