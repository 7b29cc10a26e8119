import { useState } from 'react';
import { defineAction } from '#renderer/actions/index.ts';
import { isReadable } from '#renderer/actions/lab/index.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { CodeEditor } from '#renderer/ui/code-editor/CodeEditor.tsx';
import { copyText } from '#renderer/ui/copy-text.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { Select } from '#renderer/ui/Select.tsx';

const TARGETS = [
  { id: 'compose', label: 'Docker Compose' },
  { id: 'systemd', label: 'systemd, one machine for each server' },
  { id: 'helm', label: 'Kubernetes, by the Helm chart of NATS' },
] as const;

export const runElsewhere = defineAction({
  id: 'lab.production',
  icon: 'download',
  kind: 'plain',
  title: () => 'Run this cluster elsewhere…',
  detail: () => 'files for Docker Compose, systemd or Kubernetes',
  cli: () => 'jetlab production FOLDER',
  available: (_, world) => isReadable(world.lab?.phase) || 'This needs a running cluster with quorum.',
  run: () => openDialog((close) => <ProductionDialog onClose={close} />),
});

/**
 * A dialog with the generated files that run this cluster with Docker Compose, systemd or Helm. It shows one file at a
 * time.
 */
function ProductionDialog({ onClose }: { onClose: () => void }) {
  const [target, setTarget] = useState<(typeof TARGETS)[number]['id']>('compose');
  const [chosen, setChosen] = useState<string | null>(null);
  const { answer, error } = useAnswer('lab.productionFiles', { target });
  const files = answer?.files ?? [];
  const file = files.find(({ path }) => path === chosen) ?? files[0];
  const name = file?.path.replaceAll('/', '-') ?? '';
  const copy = async () =>
    announce((await copyText(file?.text ?? '')) ? `Copied ${name}` : 'The clipboard is not available.');
  return (
    <Dialog
      onClose={onClose}
      title="Run this cluster elsewhere"
      icon="download"
      size="xl"
      footer={
        <>
          <Button size="lg" icon="copy" isDisabled={!file} onPress={() => void copy()}>
            Copy
          </Button>
          <Button
            size="lg"
            variant="primary"
            icon="download"
            isDisabled={!file}
            onPress={() => file && void saveFile(name, file.text)}
          >
            Save {name}
          </Button>
        </>
      }
    >
      <div className="stack">
        <p>
          The same nodes, users, mappings and your additions. Passwords are not in the files. To write all files at
          once: <span className="mono">jetlab production FOLDER --for {target}</span>
        </p>
        <Select label="What runs the servers" options={TARGETS} value={target} onChange={setTarget} />
        {file && (
          <>
            <Select
              label="File"
              mono
              options={files.map(({ path }) => ({ id: path, label: path }))}
              value={file.path}
              onChange={setChosen}
            />
            <CodeEditor
              label={file.path}
              value={file.text}
              language={name.endsWith('.yaml') ? 'yaml' : 'text'}
              readOnly
              lines={18}
            />
          </>
        )}
        {error && <ErrorNote error={error} />}
      </div>
    </Dialog>
  );
}
