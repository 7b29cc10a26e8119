import { useEffect, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { OutputOf } from '#features/contracts.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';

interface LeftoversDialogProps {
  host: HostClient;
  bucket: string;
  onClose: () => void;
}

/**
 * The dialog that finds and removes chunks that belong to no object. It warns that such chunks may come from an upload
 * that another program has not finished yet.
 */
export function LeftoversDialog({ host, bucket, onClose }: LeftoversDialogProps) {
  const [found, setFound] = useState<OutputOf<'object.orphans'> | null>(null);
  const [error, setError] = useState<ErrorData | null>(null);
  useEffect(() => {
    host
      .call('object.orphans', { bucket })
      .then(setFound, (thrown: unknown) => setError(toErrorData(thrown, 'object.orphans')));
  }, [host, bucket]);
  const chunks = found?.reduce((sum, item) => sum + item.chunks, 0) ?? 0;
  const remove = async () => {
    try {
      const removed = await host.call('object.removeOrphans', { bucket, nuids: found?.map((item) => item.nuid) ?? [] });
      toast({
        tone: 'plain',
        icon: 'trash',
        title: `${counted(removed.chunks, 'leftover chunk')} removed from ${bucket}`,
      });
      onClose();
    } catch (thrown) {
      setError(toErrorData(thrown, 'object.removeOrphans'));
    }
  };
  return (
    <Dialog
      onClose={onClose}
      icon="search"
      title={`Leftover chunks in ${bucket}`}
      leave="Close"
      footer={
        <Button size="lg" variant="danger" icon="trash" isDisabled={chunks === 0} onPress={() => void remove()}>
          Remove {counted(chunks, 'chunk')}
        </Button>
      }
    >
      {found === null && !error && <p>Looking for chunks without an object.</p>}
      {found?.length === 0 && <p>There are no leftover chunks.</p>}
      {found && found.length > 0 && (
        <p>
          {counted(chunks, 'chunk')} of {counted(found.length, 'upload')} belong to no object. Either a program stopped
          during an upload, or an upload is still running. Remove them only if nobody is uploading to {bucket}.
        </p>
      )}
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
