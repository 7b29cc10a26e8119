import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { FileButton } from '#renderer/ui/FileButton.tsx';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { readText } from '#renderer/ui/read-text.ts';
import styles from './SchemasDialog.module.css';

/** The .proto files of the workspace, with their types and their problems. */
export function SchemasDialog({ onClose }: { onClose: () => void }) {
  const files = useTopic('payload.schemas', null) ?? [];
  const save = useCall('payload.saveSchema');
  const remove = useCall('payload.removeSchema');
  const [unread, setUnread] = useState<ErrorData | null>(null);
  const add = async (chosen: readonly File[]) => {
    setUnread(null);
    for (const file of chosen) {
      try {
        await save.call({ name: file.name, text: await readText(file) });
      } catch (thrown) {
        setUnread(toErrorData(thrown, 'payload.saveSchema'));
      }
    }
  };
  const error = unread ?? save.error ?? remove.error;
  return (
    <Dialog
      onClose={onClose}
      title=".proto files"
      icon="file"
      size="lg"
      leave="Close"
      footer={
        <FileButton
          size="lg"
          variant="primary"
          icon="plus"
          busy={save.isBusy}
          accept=".proto"
          multiple
          onChoose={(...chosen) => void add(chosen)}
        >
          Add files
        </FileButton>
      }
    >
      <p>
        With .proto files, Jetlab can show the field names of Protobuf payloads. It keeps the files in the workspace.
        Add imported files too.
      </p>
      {error && <ErrorNote error={error} />}
      {files.length === 0 ? (
        <p className={styles.none}>
          You have no .proto files yet. Without them, Jetlab shows field numbers instead of names.
        </p>
      ) : (
        <ul className={styles.files}>
          {files.map((file) => (
            <li key={file.name}>
              <div>
                <div className="mono">{file.name}</div>
                {file.problem === null ? (
                  <div className={styles.types} title={file.types.join(', ')}>
                    {counted(file.types.length, 'type')}: {file.types.join(', ')}
                  </div>
                ) : (
                  <div className="row gap-4 text-down fs-12">
                    <Icon name="error" size={14} /> {file.problem}
                  </div>
                )}
              </div>
              <HoldButton
                label="Remove"
                hint={`remove ${file.name} from the workspace`}
                size="sm"
                onHeld={() => remove.call({ name: file.name })}
              />
            </li>
          ))}
        </ul>
      )}
    </Dialog>
  );
}
