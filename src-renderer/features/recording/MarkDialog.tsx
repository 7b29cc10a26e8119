import { useState } from 'react';
import { useCall } from '#renderer/host/index.ts';
import { useReplay } from '#renderer/state/replay.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { clockMs } from '#renderer/ui/times.ts';

interface MarkDialogProps {
  at: number;
  onClose: () => void;
}

/** The dialog in which the user names a moment of the recording. The name then appears on the timeline. */
export function MarkDialog({ at, onClose }: MarkDialogProps) {
  const [name, setName] = useState('');
  const mark = useCall('recording.mark');
  const opened = useReplay((state) => state.opened);
  const isNamed = name.trim() !== '';
  const add = async () => {
    if (!isNamed) return;
    if (!(await mark.call({ recording: opened?.id ?? null, at, name }))) return;
    announce(`Marked ${clockMs(at)} as ${name.trim()}`);
    onClose();
  };
  return (
    <Dialog
      onClose={onClose}
      title={`Mark ${clockMs(at)}`}
      icon="edit"
      footer={
        <Button size="lg" variant="primary" busy={mark.isBusy} isDisabled={!isNamed} onPress={() => void add()}>
          Add mark
        </Button>
      }
    >
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void add();
        }}
      >
        <Field label="Name" help="The mark appears on the timeline. A saved recording contains it.">
          {(ids) => <Input value={name} onChange={setName} maxLength={120} autoFocus {...ids} />}
        </Field>
      </form>
      {mark.error && <ErrorNote error={mark.error} />}
    </Dialog>
  );
}
