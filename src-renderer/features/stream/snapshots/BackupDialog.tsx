import { useState } from 'react';
import { useTopic, useWork, type HostClient } from '#renderer/host/index.ts';
import { SNAPSHOTS } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { bytes, counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { toast } from '#renderer/ui/toasts.ts';

interface BackupDialogProps {
  stream: string;
  host: HostClient;
  onClose: () => void;
}

/** Asks for the backup's folder and whether it includes the consumers. */
export function BackupDialog({ stream, host, onClose }: BackupDialogProps) {
  const found = useTopic('stream.list', null)?.find((item) => item.name === stream);
  const [folder, setFolder] = useState('');
  const [consumers, setConsumers] = useState(true);
  const { isBusy, error, run: work } = useWork('stream.backup');
  const start = () =>
    work(async () => {
      const begun = await host.call('stream.backup', {
        name: stream,
        folder: folder.trim() === '' ? null : folder.trim(),
        consumers,
      });
      toast({
        tone: 'plain',
        icon: 'download',
        title: `Backup of ${stream} started`,
        text: `Jetlab writes it to ${begun.folder}.`,
        action: { label: 'Show', run: () => navigate(SNAPSHOTS) },
      });
      onClose();
    });
  return (
    <Dialog
      onClose={onClose}
      title={`Back up ${stream}`}
      icon="download"
      footer={
        <Button size="lg" variant="primary" busy={isBusy} onPress={() => void start()}>
          Back up {stream}
        </Button>
      }
    >
      <p>
        Jetlab writes the files backup.json and stream.tar.s2, like the command nats stream backup
        {found ? `: ${counted(found.messages, 'message')}, ${bytes(found.bytes)} before compression` : ''}. You can use
        the stream while the backup runs.
      </p>
      <Field label="Folder" help="Leave empty to create a new folder in Jetlab’s workspace.">
        {(ids) => <Input {...ids} mono autoFocus value={folder} onChange={setFolder} />}
      </Field>
      <Switch isOn={consumers} onChange={setConsumers}>
        Include consumers
      </Switch>
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
