import { useState } from 'react';
import { isJetlabError } from '#basics/errors/errors.ts';
import type { ObjectEntry } from '#features/object/model/object.ts';
import { useHost, useTopic, useWork } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { bytes } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Select } from '#renderer/ui/Select.tsx';

interface CopyObjectDialogProps {
  bucket: string;
  entry: ObjectEntry;
  /** `link` creates a link instead of a copy. */
  as: 'copy' | 'link';
  onClose: () => void;
}

/** The dialog that copies an object, or creates a link to it, under a name in any bucket. */
export function CopyObjectDialog({ bucket, entry, as, onClose }: CopyObjectDialogProps) {
  const host = useHost();
  const buckets = useTopic('object.buckets', null) ?? [];
  const [to, setTo] = useState(bucket);
  const [name, setName] = useState(`${entry.name}${as === 'link' ? ' (link)' : ' (copy)'}`);
  const [there, setThere] = useState<ObjectEntry | null>(null);
  const isCopy = as === 'copy';
  const { isBusy, error, run } = useWork(isCopy ? 'object.copy' : 'object.link');
  const go = () =>
    run(async () => {
      if (!isCopy) {
        await host.call('object.link', { bucket: to, name, to: { bucket, name: entry.name } });
        return onClose();
      }
      const found = await host.call('object.get', { bucket: to, name }).catch((thrown: unknown) => {
        if (isJetlabError(thrown, 'object-not-found')) return null;
        throw thrown;
      });
      if (found && found.revision !== there?.revision) return setThere(found);
      await host.call('object.copy', {
        from: { bucket, name: entry.name },
        to: { bucket: to, name },
        replaces: found?.revision ?? 0,
      });
      onClose();
    });
  return (
    <Dialog
      onClose={onClose}
      icon={isCopy ? 'copy' : 'link'}
      title={isCopy ? `Copy ${entry.name}` : `Link to ${entry.name}`}
      footer={
        <Button size="lg" variant="primary" busy={isBusy} isDisabled={name === ''} onPress={() => void go()}>
          {isCopy ? (there ? 'Copy and replace' : 'Copy') : 'Create link'}
        </Button>
      }
    >
      <Field label="Bucket">
        {(ids) => (
          <Select
            {...ids}
            label="Bucket"
            mono
            value={to}
            onChange={(next) => {
              setTo(next);
              setThere(null);
            }}
            options={buckets
              .filter((bucket) => !bucket.sealed)
              .map((bucket) => ({ id: bucket.config.bucket, label: bucket.config.bucket }))}
          />
        )}
      </Field>
      <Field label="Name">
        {(ids) => (
          <Input
            {...ids}
            mono
            size="lg"
            value={name}
            autoFocus
            onChange={(next) => {
              setName(next);
              setThere(null);
            }}
          />
        )}
      </Field>
      {there && (
        <Note kind="late" title={`${there.name} already exists`}>
          This replaces the existing object ({bytes(there.size)}). You cannot undo this. Press the button again to
          continue.
        </Note>
      )}
      {!isCopy && <p>A link contains no data. If somebody deletes or renames its target, the link no longer works.</p>}
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
