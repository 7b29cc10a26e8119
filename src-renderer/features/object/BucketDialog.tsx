import type { ObjectBucketDraft } from '#features/object/model/object-bucket.ts';
import { objectKind } from '#features/object/model/object-kind.ts';
import type { ObjectBucketSummary } from '#features/object/model/object.ts';
import { BucketField, useBucketForm, useSaveBucket } from '#renderer/features/bucket/index.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { navigateLater } from '#renderer/state/route.ts';
import { useServerCount } from '#renderer/state/world.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import styles from './dialogs.module.css';
import { bucketPath } from './object-path.ts';

interface BucketDialogProps {
  /** The bucket to change; `null` creates a new one. */
  edited: ObjectBucketSummary | null;
  onClose: () => void;
}

/** The dialog that creates or edits an object store. It marks the options that cannot change after creation. */
export function BucketDialog({ edited, onClose }: BucketDialogProps) {
  const configs = (useTopic('object.buckets', null) ?? []).map(({ config }) => config);
  const host = useHost();
  const servers = useServerCount() ?? 3;
  const name = edited?.config.bucket;
  const now = configs.find(({ bucket }) => bucket === name) ?? edited?.config ?? null;
  const { save, isBusy, error, dialog } = useSaveBucket(objectKind, now, (next) =>
    host.call(edited ? 'object.updateBucket' : 'object.createBucket', next),
  );
  const form = useBucketForm(objectKind, {
    now,
    first: { num_replicas: Math.min(3, servers) },
    // While the call runs, do not check the name against the existing buckets. The list gets the new bucket a moment
    // before the host responds, so the name would briefly show as taken.
    checkContext: {
      servers,
      buckets: isBusy ? [] : configs.map(({ bucket }) => bucket).filter((item) => item !== name),
    },
  });
  const submit = async () => {
    const go = navigateLater();
    const done = form.isReady() && (await save(form.draft));
    if (!done) return;
    form.forget();
    onClose();
    if (!edited) go(bucketPath(done.bucket));
  };
  const field = (option: keyof ObjectBucketDraft, help?: string, hint = '') => {
    const effect = form.changes.find((change) => change.field === option)?.loses ?? form.adviceOf(option)[0];
    return <BucketField form={form} name={option} layout="above" help={effect ?? help} hint={hint} />;
  };
  return (
    <Dialog
      onClose={onClose}
      size="lg"
      icon="objects"
      title={edited ? `Settings of ${name}` : 'New object bucket'}
      footer={
        <Button size="lg" variant="primary" busy={isBusy} onPress={() => void submit()}>
          {edited ? `Save ${name}` : 'Create bucket'}
        </Button>
      }
    >
      <div id={form.id} className={styles.form}>
        <div className={styles.columns}>
          {field('bucket', `The bucket’s stream will be OBJ_${form.draft.bucket || '…'}.`)}
          {field('description')}
        </div>
        <div className={styles.columns}>
          {field('storage')}
          {field('num_replicas')}
        </div>
        <div className={styles.columns}>
          {field('max_bytes', 'Leave empty for no limit.', 'no limit')}
          {field('max_age', 'Leave empty to keep objects.', 'never')}
        </div>
        <div className={styles.columns}>
          {field('compression')}
          {field('placement', 'Only servers with these tags store the bucket, for example node:n1.')}
        </div>
        {field('metadata', 'One pair per line: team = maps')}
      </div>
      {error && <ErrorNote error={error} />}
      {dialog}
    </Dialog>
  );
}
