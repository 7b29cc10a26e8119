import { useRef, type ReactNode } from 'react';
import type { KvBucketDraft } from '#features/kv/model/kv-config.ts';
import { kvKind } from '#features/kv/model/kv-kind.ts';
import { useSaveBucket } from '#renderer/features/bucket/index.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { kvPath } from '#renderer/state/paths.ts';
import { navigate, navigateLater } from '#renderer/state/route.ts';
import { useServerCount } from '#renderer/state/world.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { useFirstFocus } from '#renderer/ui/use-first-focus.ts';
import { BucketFields } from './BucketFields.tsx';
import styles from './BucketForm.module.css';
import { BucketSummaryPanel } from './BucketSummaryPanel.tsx';
import { useKvForm } from './use-kv-form.ts';

interface BucketFormProps {
  /** The bucket that is edited; `null` for a new one. */
  bucket: string | null;
}

/** The form that creates a bucket or edits an existing one. It checks the input while the user types. */
export function BucketForm({ bucket }: BucketFormProps) {
  const buckets = useTopic('kv.buckets', null);
  const servers = useServerCount();
  const now = bucket === null ? null : buckets?.find(({ config }) => config.bucket === bucket)?.config;
  if (bucket !== null && now === undefined)
    return (
      <Frame title={bucket}>
        {buckets && (
          <EmptyState
            icon="kv"
            title={`Bucket ${bucket} does not exist`}
            actions={<Button onPress={() => navigate('/kv')}>Show all buckets</Button>}
          />
        )}
      </Frame>
    );
  // Wait for the number of servers, which determines how many replicas a new bucket has.
  if (servers === null) return <Frame title={bucket ?? 'New bucket'}>{null}</Frame>;
  return (
    <Form
      now={now ?? null}
      servers={servers}
      others={(buckets ?? []).map(({ config }) => config.bucket).filter((name) => name !== bucket)}
    />
  );
}

interface FormProps {
  now: KvBucketDraft | null;
  servers: number;
  others: readonly string[];
}

function Form({ now, servers, others }: FormProps) {
  const host = useHost();
  const { save, isBusy, error, dialog } = useSaveBucket(kvKind, now, (next) =>
    host.call(now === null ? 'kv.createBucket' : 'kv.updateBucket', next),
  );
  // While the bucket is being created, do not check its name against the existing buckets. The list gets the new bucket
  // a moment before the host responds, so the name would briefly show as taken.
  const state = useKvForm(now, { servers, buckets: isBusy && now === null ? [] : others });
  const { draft, changes, toCorrect, id, isReady, forget } = state.form;
  const form = useRef<HTMLFormElement>(null);
  useFirstFocus(form, true);

  const submit = async () => {
    const go = navigateLater();
    const done = isReady() && (await save(draft));
    if (!done) return;
    forget();
    const text = now === null ? 'You can now create keys.' : `${counted(changes.length, 'option')} changed.`;
    toast({ tone: 'plain', icon: 'kv', title: `${done.bucket} ${now === null ? 'created' : 'changed'}`, text });
    go(kvPath(done.bucket));
  };
  const cancel = () => {
    forget();
    navigate(now === null ? '/kv' : kvPath(now.bucket));
  };
  return (
    <Frame
      title={now === null ? 'New bucket' : `Edit ${now.bucket}`}
      panel={<BucketSummaryPanel draft={draft} changes={changes} isNew={now === null} />}
    >
      <form
        ref={form}
        className="fill-column"
        aria-label={now === null ? 'New bucket' : `Edit ${now.bucket}`}
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          void submit();
        }}
      >
        <div id={id} className={styles.fields}>
          {error && <ErrorNote error={error} />}
          <BucketFields {...state} others={others} />
        </div>
        <footer className={styles.foot}>
          <Button size="lg" onPress={cancel}>
            Cancel
          </Button>
          <span className="text-3 fs-11 end" role="status">
            {toCorrect > 0 ? `${counted(toCorrect, 'field')} to correct` : ''}
          </span>
          <Button
            size="lg"
            variant="primary"
            type="submit"
            busy={isBusy}
            isDisabled={now !== null && changes.length === 0}
          >
            {now === null ? 'Create bucket' : 'Apply changes'}
          </Button>
        </footer>
      </form>
      {dialog}
    </Frame>
  );
}

function Frame({ title, panel, children }: { title: string; panel?: ReactNode; children: ReactNode }) {
  return (
    <div className="fill-row">
      <div className="fill-column">
        <ScreenBar
          crumb={
            <>
              <PathLink to="/kv" className="text-3">
                KV
              </PathLink>
              <Icon name="chevron-right" size={14} />
            </>
          }
          title={title}
        />
        {children}
      </div>
      {panel}
    </div>
  );
}
