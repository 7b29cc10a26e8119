import { useState } from 'react';
import { putValue } from '#features/kv/contract/upload.ts';
import { checkKey, proposeKey } from '#features/kv/model/kv-key.ts';
import { subjectOfKey } from '#features/message/model/format-schema.ts';
import { draftBytes, draftProblem, emptyDraft, PayloadEditor } from '#renderer/features/message/payload/index.ts';
import { useHost, useTopic, useWork, type HostClient } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { useKept } from '#renderer/state/use-kept.ts';
import { base64Of } from '#renderer/ui/base64.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';

interface NewKey {
  bucket: string;
  /** The initial text of the key field. */
  prefix: string;
  onMade: (key: string) => void;
}

/** Opens the dialog for a new key and its value. */
export function openNewKey(made: NewKey): void {
  openDialog((close) => <NewKeyDialog {...made} onClose={close} />);
}

function NewKeyDialog({ bucket, prefix, onMade, onClose }: NewKey & { onClose: () => void }) {
  const host: HostClient = useHost();
  const config = useTopic('kv.buckets', null)?.find((item) => item.config.bucket === bucket)?.config;
  const [form, keep, forget] = useKept('new key', bucket, () => ({ typed: prefix, draft: emptyDraft, ttl: '' }));
  const { typed, draft, ttl } = form;
  const change = (part: Partial<typeof form>) => {
    keep({ ...form, ...part });
    // Do not remember the form while it has only a key name and no value. The next time that the dialog opens, it then
    // proposes a name from the selected branch of the key tree again.
    if ((part.draft ?? draft) === emptyDraft) forget();
  };
  const setKey = (next: string) => change({ typed: next });
  const key = typed.trim();
  const [touched, setTouched] = useState(false);
  const { isBusy, error, run } = useWork('kv.put');
  const reason = checkKey(key);
  const proposal = reason === null || key === prefix ? null : proposeKey(key);
  const bytes = draftBytes(draft);
  const put = async () => {
    setTouched(true);
    if (reason !== null || bytes === null) return;
    await run(async () => {
      const life = ttl.trim() === '' ? {} : { ttl: ttl.trim() };
      await putValue(
        host,
        { bucket, key, expect: { at: 'absent' }, writeId: `jetlab-${crypto.randomUUID()}`, ...life },
        base64Of(bytes),
      );
      forget();
      onClose();
      onMade(key);
    });
  };
  return (
    <Dialog
      onClose={onClose}
      title={`New key in ${bucket}`}
      icon="plus"
      size="lg"
      footer={
        <Button size="lg" variant="primary" busy={isBusy} onPress={() => void put()}>
          Create key
        </Button>
      }
    >
      <Field
        label="Key"
        help="Dots create levels in the tree. If the key already exists, Jetlab does not overwrite it."
        error={touched || key !== prefix ? reason : null}
      >
        {(ids) => (
          <Input
            {...ids}
            mono
            autoFocus
            data-begun
            size="lg"
            value={typed}
            onChange={setKey}
            onBlur={() => setTouched(key !== '' && key !== prefix)}
          />
        )}
      </Field>
      {proposal !== null && (
        <Button size="sm" onPress={() => setKey(proposal)}>
          Use {proposal}
        </Button>
      )}
      <PayloadEditor
        label="Value of the new key"
        value={draft}
        onChange={(next) => change({ draft: next })}
        lines={8}
        subject={subjectOfKey(bucket, key)}
      />
      {draftProblem(draft) && <p>This is not valid {draft.form}. Jetlab stores the value exactly as written.</p>}
      {config && config.markerTtl > 0 && (
        <Field label="Time to live" help="For example 30s or 24h. Leave empty to use the bucket’s setting.">
          {(ids) => <Input {...ids} mono value={ttl} onChange={(next) => change({ ttl: next })} />}
        </Field>
      )}
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
