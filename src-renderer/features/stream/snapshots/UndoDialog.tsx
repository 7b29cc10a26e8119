import { useState } from 'react';
import type { Snapshot } from '#features/stream/model/snapshot.ts';
import { useTopic, useWork, type HostClient } from '#renderer/host/index.ts';
import { streamOrBucketPath } from '#renderer/state/paths.ts';
import { navigateLater } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { BrokenCopies } from './BrokenCopies.tsx';
import { toastRestored } from './toast-restored.ts';

interface UndoDialogProps {
  snapshot: Pick<Snapshot, 'id' | 'stream' | 'messages' | 'before'>;
  /** Whether a stream has the name of the snapshot. */
  isTaken: boolean;
  /** What a restore under that name does to mirrors and sources. */
  copies: readonly string[];
  host: HostClient;
  onClose: () => void;
}

/** Asks whether to restore a snapshot under its own name or under a new one. */
export function UndoDialog({ snapshot, isTaken, copies, host, onClose }: UndoDialogProps) {
  const { stream, id } = snapshot;
  const present = useTopic('stream.list', null)?.find((item) => item.name === stream);
  const [way, setWay] = useState<'replace' | 'as'>(isTaken ? 'as' : 'replace');
  const choices = [
    { id: 'replace', label: isTaken ? 'Replace the current stream' : 'Restore with its name' },
    { id: 'as', label: 'Restore with a new name' },
  ] as const;
  const replaces = isTaken && way === 'replace';
  const [name, setName] = useState(`${stream}_RESTORED`);
  const { isBusy, error, run } = useWork('snapshot.undo');
  const undo = () =>
    run(async () => {
      const go = navigateLater();
      const back = await host.call('snapshot.undo', { id, as: way === 'as' ? name : null, replace: replaces });
      toastRestored(back);
      onClose();
      go(streamOrBucketPath(back.stream));
    });
  return (
    <Dialog
      onClose={onClose}
      title={`Restore ${stream}`}
      icon="restart"
      footer={
        replaces ? (
          <HoldButton
            label={`Replace ${stream}`}
            hint={`replace ${stream}`}
            size="lg"
            isDisabled={isBusy}
            onHeld={undo}
          />
        ) : (
          <Button size="lg" variant="primary" busy={isBusy} isDisabled={name === ''} onPress={() => void undo()}>
            Restore
          </Button>
        )
      }
    >
      <p>
        {isTaken &&
          `A stream ${stream} already exists${present ? `; it has ${counted(present.messages, 'message')}` : ''}. `}
        The snapshot has {counted(snapshot.messages, 'message')}.
      </p>
      <Field label="What to do">
        {() => <Segmented label="What to do" options={choices} value={way} onChange={setWay} />}
      </Field>
      {way === 'as' && (
        <Field
          label="Name"
          help="While another stream uses its subjects, the restored stream receives only messages whose subject is its name."
        >
          {(ids) => <Input {...ids} mono value={name} onChange={setName} />}
        </Field>
      )}
      {replaces && (
        <Note kind="down">
          The current stream {stream} will be deleted{present ? `, with ${counted(present.messages, 'message')}` : ''}.
        </Note>
      )}
      {way === 'replace' && <BrokenCopies sentences={copies} />}
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
