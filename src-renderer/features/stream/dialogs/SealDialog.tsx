import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { useLosses } from './use-losses.ts';

interface SealDialogProps {
  stream: string;
  host: HostClient;
  onClose: () => void;
}

/** The dialog that seals a stream. It explains what sealing does, and the user confirms by typing the stream's name. */
export function SealDialog({ stream, host, onClose }: SealDialogProps) {
  const { losses, error } = useLosses(stream, { kind: 'seal' });
  return (
    <ConfirmDialog
      title={`Seal ${stream}`}
      icon="lock"
      word={stream}
      confirmLabel={`Seal ${stream}`}
      onConfirm={async (confirm) => {
        await host.call('stream.seal', { name: stream, confirm });
        toast({
          tone: 'plain',
          icon: 'lock',
          title: `${stream} is sealed`,
          text: 'Its messages can no longer change.',
        });
      }}
      explain={(thrown) => toErrorData(thrown, 'stream.seal')}
      isReady={losses !== null || error !== null}
      onClose={onClose}
    >
      <p>
        After this, nobody can add, delete or purge messages, and no message expires. The server refuses publishes to
        the stream’s subjects (error 10109). Consumers can still read the messages.
      </p>
      {error && <ErrorNote error={error} />}
      <Note kind="down" title="You cannot undo this">
        You cannot unseal a stream. You can only delete it.
      </Note>
    </ConfirmDialog>
  );
}
