import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { toast } from '#renderer/ui/toasts.ts';

interface SealBucketDialogProps {
  host: HostClient;
  bucket: string;
  onClose: () => void;
}

/**
 * The dialog that seals an object store. It explains what sealing does, and the user confirms by typing the bucket's
 * name.
 */
export function SealBucketDialog({ host, bucket, onClose }: SealBucketDialogProps) {
  const seal = async (confirm: string) => {
    await host.call('object.sealBucket', { bucket, confirm });
    toast({ tone: 'plain', icon: 'lock', title: `${bucket} is sealed`, text: 'Its objects can no longer change.' });
  };
  return (
    <ConfirmDialog
      title={`Seal ${bucket}`}
      icon="lock"
      word={bucket}
      confirmLabel={`Seal ${bucket}`}
      onConfirm={seal}
      explain={(thrown) => toErrorData(thrown, 'object.sealBucket')}
      onClose={onClose}
    >
      <p>
        After this, nobody can add, change or delete objects in {bucket}. You cannot undo this. You can still delete the
        whole bucket.
      </p>
    </ConfirmDialog>
  );
}
