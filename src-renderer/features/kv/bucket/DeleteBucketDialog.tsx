import { toErrorData } from '#basics/errors/to-error-data.ts';
import { LossesView, undoToast, useLosses } from '#renderer/features/stream/index.ts';
import { useTopic, type HostClient } from '#renderer/host/index.ts';
import { navigateLater } from '#renderer/state/route.ts';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { bytes, counted } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';

interface DeleteBucketDialogProps {
  bucket: string;
  host: HostClient;
  onClose: () => void;
}

/**
 * The dialog that deletes a bucket. It shows current counts of the data that would be lost, and the user confirms by
 * typing the bucket's name.
 */
export function DeleteBucketDialog({ bucket, host, onClose }: DeleteBucketDialogProps) {
  const buckets = useTopic('kv.buckets', null);
  const found = buckets?.find(({ config }) => config.bucket === bucket);
  const dependants = (buckets ?? []).filter(
    ({ config }) => config.mirror === bucket || config.sources.some((source) => source.bucket === bucket),
  );
  const { losses, error } = useLosses(`KV_${bucket}`, { kind: 'remove' });
  const remove = async (confirm: string) => {
    const go = navigateLater();
    const lost = await host.call('kv.removeBucket', { bucket, confirm });
    go('/kv');
    const title = `${bucket} deleted`;
    if (lost.snapshot !== null) undoToast({ host, title, snapshot: lost.snapshot, messages: lost.messages });
    else {
      const text =
        lost.messages === null ? undefined : `${counted(lost.messages, 'revision')}, ${bytes(lost.bytes)} removed.`;
      toast({ tone: 'plain', icon: 'trash', title, text });
    }
  };
  return (
    <ConfirmDialog
      title={`Delete ${bucket}`}
      word={bucket}
      confirmLabel={`Delete ${bucket}`}
      onConfirm={remove}
      explain={(thrown) => toErrorData(thrown, 'kv.removeBucket')}
      isReady={losses !== null || error !== null}
      onClose={onClose}
    >
      <p>
        {found
          ? `All its keys with ${counted(found.messages, 'revision')} (${bytes(found.bytes)}) will be deleted from ${found.nodes.join(', ')}.`
          : 'All its keys will be deleted from every node.'}{' '}
        Applications that watch the bucket receive no more changes.
      </p>
      {dependants.length > 0 && (
        <p>
          {dependants.map(({ config }) => config.bucket).join(', ')} copy from this bucket and will receive no new keys.
        </p>
      )}
      <LossesView losses={error ? null : losses} />
    </ConfirmDialog>
  );
}
