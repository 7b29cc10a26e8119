import { toErrorData } from '#basics/errors/to-error-data.ts';
import { LossesView, undoToast, useLosses } from '#renderer/features/stream/index.ts';
import { useTopic, type HostClient } from '#renderer/host/index.ts';
import { navigateLater, redirect } from '#renderer/state/route.ts';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { bytes } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';

interface RemoveBucketDialogProps {
  host: HostClient;
  bucket: string;
  onClose: () => void;
}

/**
 * The dialog that deletes an object store. It says which data is lost and whether the deletion can be undone. The user
 * confirms by typing the bucket's name.
 */
export function RemoveBucketDialog({ host, bucket, onClose }: RemoveBucketDialogProps) {
  const found = useTopic('object.buckets', null)?.find((item) => item.config.bucket === bucket);
  const { losses, error } = useLosses(`OBJ_${bucket}`, { kind: 'remove' });
  const run = async (confirm: string) => {
    const go = navigateLater(redirect);
    const { snapshot, ...lost } = await host.call('object.removeBucket', { bucket, confirm });
    const title = `${bucket} deleted`;
    if (snapshot !== null) undoToast({ host, title, snapshot, messages: lost.messages });
    else {
      const text =
        lost.bytes === null ? 'The size of the deleted objects is unknown.' : `${bytes(lost.bytes)} were deleted.`;
      toast({ tone: 'plain', icon: 'trash', title, text });
    }
    go('/objects');
  };
  return (
    <ConfirmDialog
      title={`Delete ${bucket}`}
      word={bucket}
      confirmLabel={`Delete ${bucket}`}
      onConfirm={run}
      explain={(thrown) => toErrorData(thrown, 'object.removeBucket')}
      isReady={losses !== null || error !== null}
      onClose={onClose}
    >
      <p>
        This deletes all objects of {bucket} from{' '}
        {found && found.nodes.length > 0 ? found.nodes.join(', ') : 'its servers'}. Links from other buckets to this one
        will no longer work.
      </p>
      <LossesView losses={error ? null : losses} />
    </ConfirmDialog>
  );
}
