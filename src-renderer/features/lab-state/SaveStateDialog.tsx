import { useState } from 'react';
import { useTopic } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { useRestart } from './use-restart.tsx';
import { WorkNote } from './WorkNote.tsx';

/**
 * The dialog that asks for a name and saves a copy of the lab under it. The lab is stopped for a few seconds while it
 * is saved.
 */
export function SaveStateDialog({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState('');
  const [note, setNote] = useState('');
  const save = useRestart('labState.save');
  const work = useTopic('labState.work', null);
  const run = async () => {
    const saved = await save.call({ name: name.trim(), note: note.trim() });
    if (!saved) return;
    const text = `Saved in ${(saved.tookMs / 1_000).toFixed(1)} s.`;
    toast({ tone: 'plain', title: `“${saved.state.name}” is saved`, text });
    announce(`“${saved.state.name}” is saved. ${text}`);
    onClose();
  };
  return (
    <Dialog
      onClose={onClose}
      title="Save the state of the lab"
      icon="download"
      leave={save.isBusy ? 'Close' : 'Cancel'}
      footer={
        <Button
          size="lg"
          variant="primary"
          busy={save.isBusy}
          isDisabled={name.trim() === ''}
          onPress={() => void run()}
        >
          Save the state
        </Button>
      }
    >
      <p>
        Jetlab stops the lab, copies the stored data of all nodes, and starts the lab again. Applications lose their
        connections for a few seconds. Load and publishing stop.
      </p>
      <Field label="Name">
        {(ids) => (
          <Input {...ids} size="lg" value={name} onChange={setName} placeholder="Before the lecture" autoFocus />
        )}
      </Field>
      <Field label="Note">{(ids) => <Input {...ids} size="lg" value={note} onChange={setNote} />}</Field>
      {save.question}
      {work?.at === 'working' && <WorkNote work={work} />}
      {save.error && <ErrorNote error={save.error} />}
    </Dialog>
  );
}
