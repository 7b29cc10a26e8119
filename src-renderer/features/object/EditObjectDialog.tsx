import { useMemo, useState } from 'react';
import { formatFew } from '#basics/text/count.ts';
import type { ObjectEntry } from '#features/object/model/object.ts';
import { parsePairs, writePairs } from '#renderer/features/bucket/index.ts';
import { useCall } from '#renderer/host/index.ts';
import { redirect } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { TextArea } from '#renderer/ui/TextArea.tsx';
import { objectPath } from './object-path.ts';
import { useObjects } from './use-objects.ts';

const MAX_NAMED = 5;

interface EditObjectDialogProps {
  bucket: string;
  entry: ObjectEntry;
  onClose: () => void;
}

/**
 * The dialog that changes an object's name, description and metadata. That rewrites only its metadata message, not its
 * chunks.
 */
export function EditObjectDialog({ bucket, entry, onClose }: EditObjectDialogProps) {
  const [name, setName] = useState(entry.name);
  const [description, setDescription] = useState(entry.description);
  const [metadata, setMetadata] = useState(() => writePairs(entry.metadata));
  const { call, isBusy, error } = useCall('object.edit');
  const pairs = parsePairs(metadata);
  const { entries } = useObjects(bucket);
  const links = useMemo(
    () =>
      [...entries.values()].flatMap(({ name, link }) =>
        link?.bucket === bucket && link.name === entry.name ? name : [],
      ),
    [entries, bucket, entry.name],
  );
  const save = async () => {
    const written = await call({
      bucket,
      name: entry.name,
      revision: entry.revision,
      to: name,
      description,
      headers: entry.headers,
      metadata: pairs.values,
    });
    if (!written) return;
    onClose();
    redirect(objectPath(bucket, written.name));
  };
  return (
    <Dialog
      onClose={onClose}
      icon="edit"
      title={`Rename or edit ${entry.name}`}
      footer={
        <Button
          size="lg"
          variant="primary"
          busy={isBusy}
          isDisabled={name === '' || pairs.problem !== null}
          onPress={() => void save()}
        >
          Save {entry.name}
        </Button>
      }
    >
      <Field label="Name" help="A slash in the name creates a folder. Links do not follow a new name.">
        {(ids) => <Input {...ids} mono size="lg" value={name} onChange={setName} autoFocus />}
      </Field>
      {name !== entry.name && links.length > 0 && (
        <Note kind="late" role="status" title={`This breaks ${counted(links.length, 'link')} in ${bucket}`}>
          <SafeText text={formatFew(links, MAX_NAMED)} />
        </Note>
      )}
      <Field label="Description">
        {(ids) => <Input {...ids} size="lg" value={description} onChange={setDescription} />}
      </Field>
      <Field label="Metadata" help="One pair per line: version = 7.2.1" error={pairs.problem}>
        {(ids) => <TextArea {...ids} rows={4} value={metadata} onChange={setMetadata} />}
      </Field>
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
