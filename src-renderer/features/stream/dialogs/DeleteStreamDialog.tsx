import { toErrorData } from '#basics/errors/to-error-data.ts';
import { useTopic, type HostClient } from '#renderer/host/index.ts';
import { currentPath, navigate } from '#renderer/state/route.ts';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { bytes, counted } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { undoToast } from '../snapshots/undo.tsx';
import { LossesView } from './LossesView.tsx';
import { useLosses } from './use-losses.ts';

interface DeleteStreamDialogProps {
  stream: string;
  host: HostClient;
  onClose: () => void;
}

/**
 * The dialog that deletes a stream. It says which data is lost and whether the deletion can be undone. The user
 * confirms by typing the stream's name.
 */
export function DeleteStreamDialog({ stream, host, onClose }: DeleteStreamDialogProps) {
  const found = useTopic('stream.list', null)?.find((item) => item.name === stream);
  const { losses, error } = useLosses(stream, { kind: 'remove' });
  const remove = async (confirm: string) => {
    const lost = await host.call('stream.remove', { name: stream, confirm });
    if (lost.snapshot !== null)
      undoToast({ host, title: `${stream} deleted`, snapshot: lost.snapshot, messages: lost.messages });
    else
      toast({
        tone: 'plain',
        icon: 'trash',
        title: `${stream} deleted`,
        text:
          lost.messages === null
            ? 'The number of deleted messages is unknown.'
            : `${counted(lost.messages, 'message')}${lost.bytes === null ? '' : `, ${bytes(lost.bytes)}`} were deleted.`,
      });
    if (currentPath().startsWith('/streams')) navigate('/streams');
  };
  return (
    <ConfirmDialog
      title={`Delete ${stream}`}
      word={stream}
      confirmLabel={`Delete ${stream}`}
      onConfirm={remove}
      explain={(thrown) => toErrorData(thrown, 'stream.remove')}
      // Allow confirming even if counting the stream's messages failed, so that the user can delete a stream that does
      // not respond.
      isReady={losses !== null || error !== null}
      onClose={onClose}
    >
      {error ? <ErrorNote error={error} /> : <LossesView losses={losses} />}
      {found && found.subjects.length > 0 && (
        <p>
          Messages published to <span className="mono">{found.subjects.join(' ')}</span> then reach listeners only.
        </p>
      )}
    </ConfirmDialog>
  );
}
