import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';

interface ExportDialogProps {
  host: HostClient;
  bucket: string;
  onClose: () => void;
}

/** The dialog that exports a bucket's objects to a folder. The default is the downloads folder. */
export function ExportDialog({ host, bucket, onClose }: ExportDialogProps) {
  const [directory, setDirectory] = useState('');
  const [error, setError] = useState<ErrorData | null>(null);
  const run = () =>
    host
      .call('object.exportBucket', { bucket, directory: directory.trim() || null })
      .then(onClose, (thrown: unknown) => setError(toErrorData(thrown, 'object.exportBucket')));
  return (
    <Dialog
      onClose={onClose}
      icon="download"
      title={`Export ${bucket} as a folder`}
      footer={
        <Button size="lg" variant="primary" icon="download" onPress={() => void run()}>
          Export {bucket}
        </Button>
      }
    >
      <Field
        label="Folder"
        help={`Jetlab creates the folder ${bucket} in this folder. Leave empty to use your downloads folder. If a name is not valid as a file name, Jetlab changes it and tells you.`}
      >
        {(ids) => <Input {...ids} mono size="lg" value={directory} onChange={setDirectory} autoFocus />}
      </Field>
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
