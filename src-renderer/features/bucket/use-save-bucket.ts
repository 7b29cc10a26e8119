import { permanentBucketChanges } from '#features/bucket/model/bucket-changes.ts';
import type { BucketDraft, BucketKind } from '#features/bucket/model/bucket-kind.ts';
import { useConfirmUpdate } from '#renderer/features/config/index.ts';
import { undoToast } from '#renderer/features/stream/index.ts';
import { useHost, useWork } from '#renderer/host/index.ts';

/**
 * Returns a `save` function for a bucket's form. Before a change that cannot be undone, it asks for confirmation. The
 * caller must render the returned `dialog`. `save` resolves with `undefined` if nothing was saved.
 *
 * @param now the current options of the bucket that is being edited; `null` for a new bucket
 * @param send creates or updates the bucket
 */
export function useSaveBucket<Draft extends BucketDraft>(
  kind: BucketKind<Draft>,
  now: Draft | null,
  send: (draft: Draft) => Promise<{ bucket: string; snapshot?: string | null }>,
) {
  const host = useHost();
  const { isBusy, error, run } = useWork('Saving the bucket');
  const { confirmUpdate, dialog } = useConfirmUpdate();
  const isConfirmed = async (draft: Draft): Promise<boolean> => {
    if (now === null) return true;
    const stream = await host.call('stream.get', { name: kind.prefix + now.bucket });
    return confirmUpdate(now.bucket, permanentBucketChanges(kind, stream, now, draft, Date.now()), stream.config.name);
  };
  const save = (draft: Draft) =>
    run(async () => {
      if (!(await isConfirmed(draft))) return undefined;
      const saved = await send(draft);
      if (saved.snapshot)
        undoToast({ host, title: `${saved.bucket} changed`, snapshot: saved.snapshot, messages: null });
      return saved;
    });
  return { save, isBusy, error, dialog };
}
