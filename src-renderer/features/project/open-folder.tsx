import { useState } from 'react';
import { useAnswer, useHost, useWork, type HostClient } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { PlaceList } from '#renderer/ui/PlaceList.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { openProject } from './open-project.ts';

/** Opens the project of a folder, or offers to make the folder one. Without a folder, it lets the user choose one. */
export async function openFolder(host: HostClient, folder: string | null, creates = false): Promise<void> {
  if (folder === null) return openDialog((close) => <FolderDialog onClose={close} />);
  const project = await host.call('project.add', { folder, creates });
  if (project === null) openDialog((close) => <InitDialog folder={folder} onClose={close} />);
  else if (project.isCurrent) toast({ tone: 'plain', icon: 'folder', title: 'This window shows that project' });
  else await openProject(host, project.workspace);
}

function InitDialog({ folder, onClose }: { folder: string; onClose: () => void }) {
  const host = useHost();
  const { isBusy, error, run } = useWork('project.add');
  const create = () => void run(() => openFolder(host, folder, true).then(onClose));
  return (
    <Dialog
      onClose={onClose}
      title="Make this folder a project?"
      icon="folder"
      footer={
        <Button size="lg" variant="primary" busy={isBusy} onPress={create}>
          Create jetlab.yaml
        </Button>
      }
    >
      <p>
        <SafeText text={folder} className="mono" /> has no jetlab.yaml. With that file it gets a lab of its own, which
        you can set up from the folder.
      </p>
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}

/** A browser tells no path of a folder, so the host lists the folders. */
function FolderDialog({ onClose }: { onClose: () => void }) {
  const host = useHost();
  const [typed, setTyped] = useState<string | null>(null);
  const { answer, error, isCurrent } = useAnswer('project.browse', { folder: typed?.trim() || null }, { quietMs: 150 });
  const { isBusy, error: refusal, run } = useWork('project.add');
  const folder = typed ?? answer?.folder ?? '';
  const open = () => void run(() => openFolder(host, folder.trim()));
  const { parent = null, folders = [] } = error ? {} : (answer ?? {});
  const below = (name: string) => `${answer?.folder.replace(/[\\/]$/, '')}/${name}`;
  return (
    <Dialog
      onClose={onClose}
      title="Open a folder"
      icon="folder"
      footer={
        <Button size="lg" variant="primary" busy={isBusy} isDisabled={folder.trim() === ''} onPress={open}>
          Open
        </Button>
      }
    >
      <Input
        aria-label="Folder"
        mono
        autoFocus
        value={folder}
        onChange={setTyped}
        onKeyDown={(event) => event.key === 'Enter' && folder.trim() !== '' && open()}
      />
      <PlaceList
        label="Folders in it"
        empty={error && isCurrent ? 'There is no such folder.' : ''}
        places={[
          ...(parent === null ? [] : [{ icon: 'chevron-up' as const, name: '..', open: () => setTyped(parent) }]),
          ...folders.map((name) => ({ icon: 'folder' as const, name, open: () => setTyped(below(name)) })),
        ]}
      />
      {refusal && <ErrorNote error={refusal} />}
    </Dialog>
  );
}
