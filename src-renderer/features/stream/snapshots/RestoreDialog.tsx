import { useState } from 'react';
import { useAnswer, useTopic, useWork, type HostClient } from '#renderer/host/index.ts';
import { SNAPSHOTS } from '#renderer/state/paths.ts';
import { navigateLater } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { BrokenCopies } from './BrokenCopies.tsx';

interface RestoreDialogProps {
  /** The backup's folder; empty if the user must type it. */
  folder: string;
  /** The stream's name in the backup; empty when it is not known. */
  stream: string;
  host: HostClient;
  onClose: () => void;
}

/** Asks from which folder and under which name to restore a stream. */
export function RestoreDialog({ folder: given, stream, host, onClose }: RestoreDialogProps) {
  const [folder, setFolder] = useState(given);
  const [name, setName] = useState('');
  const { isBusy, error, run } = useWork('stream.restore');
  const wanted = name.trim() || stream;
  const isTaken = useTopic('stream.list', null)?.some((item) => item.name === wanted) ?? false;
  const asked = folder.trim() === '' ? undefined : { from: { folder }, name: name.trim() || null };
  const copies = useAnswer('stream.brokenCopies', asked, { quietMs: 200 });
  const restore = () =>
    run(async () => {
      const go = navigateLater();
      // The user can be faster than the list of broken copies, and must see it before the restore.
      if (asked && !copies.isCurrent && (await host.call('stream.brokenCopies', asked)).length > 0) return;
      await host.call('stream.restore', { folder, name: name.trim() === '' ? null : name.trim() });
      onClose();
      go(SNAPSHOTS);
    });
  return (
    <Dialog
      onClose={onClose}
      title={stream === '' ? 'Restore a stream' : `Restore ${stream}`}
      icon="upload"
      footer={
        <Button
          size="lg"
          variant="primary"
          busy={isBusy}
          isDisabled={asked === undefined || isTaken}
          onPress={() => void restore()}
        >
          Restore
        </Button>
      }
    >
      <Field
        label="Folder"
        help="A backup from Jetlab or from nats stream backup: it contains backup.json and stream.tar.s2."
      >
        {(ids) => <Input {...ids} mono autoFocus={given === ''} value={folder} onChange={setFolder} />}
      </Field>
      <Field
        label="New name (optional)"
        error={isTaken ? `There is a stream ${wanted}. Enter another name.` : null}
        help="Leave empty to keep the old name; then no other stream may use its subjects. With a new name, another stream may use them."
      >
        {(ids) => <Input {...ids} mono autoFocus={given !== ''} placeholder={stream} value={name} onChange={setName} />}
      </Field>
      <BrokenCopies sentences={copies.answer ?? []} />
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
