import type { Losses } from '#features/stream/model/stream.ts';
import { bytes, count, counted } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { BrokenCopies } from '../snapshots/BrokenCopies.tsx';
import { formatLoss } from './format-loss.ts';

interface LossesViewProps {
  losses: Losses | null;
  /** For a purge, whether it deletes all or only some messages. Absent if the stream itself is deleted. */
  purges?: 'all' | 'some';
}

/**
 * Shows how many messages a deletion or purge removes, which consumers have not acked them yet, and whether it can be
 * undone.
 */
export function LossesView({ losses, purges }: LossesViewProps) {
  if (losses === null) return <p role="status">Counting the messages that will be deleted.</p>;
  const { messages, unprocessed, undo } = losses;
  const isPart = purges === 'some';
  return (
    <>
      <p role="status">
        {formatLoss(losses, isPart)}
        {unprocessed !== null && unprocessed.messages > 0 && messages !== 0 && (
          <>
            {' '}
            <span className="mono">{unprocessed.consumer}</span> has not acked{' '}
            {isPart
              ? `${counted(unprocessed.messages, 'message')} of the stream`
              : `${count(unprocessed.messages)} of them`}
            {unprocessed.others > 0 && `, and some wait for ${counted(unprocessed.others, 'other consumer')}`}.
          </>
        )}
      </p>
      <BrokenCopies sentences={losses.copies} />
      {messages === 0 && purges !== undefined ? null : undo.can === 'undo' ? (
        <Note kind="plain" title="You can undo this">
          Jetlab takes a snapshot first ({bytes(undo.bytes)} before compression). It keeps the snapshot for{' '}
          {counted(undo.days, 'day')}, or until newer snapshots need the space.
        </Note>
      ) : (
        <Note kind="down" title="You cannot undo this">
          {undo.reason}
        </Note>
      )}
    </>
  );
}
