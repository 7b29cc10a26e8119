import { useState } from 'react';
import { describeKept } from '#features/lab-state/model/contents.ts';
import type { LabState, ReadyMadeState } from '#features/lab-state/model/lab-state.ts';
import { useTopic } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { bytes, counted } from '#renderer/ui/figures.ts';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { describeHolds } from './format-state.ts';
import { useRestart } from './use-restart.tsx';
import { WorkNote } from './WorkNote.tsx';

type ReplaceDialogProps = { onClose: () => void; onDone: () => void } & (
  | { kind: 'restore'; state: LabState }
  | { kind: 'make'; state: ReadyMadeState }
);

/**
 * The dialog in which the user confirms replacing the lab's data with a saved state. It says what will be lost. Unless
 * the current lab is saved first, the user must type the saved state's name and hold the confirm button down.
 */
export function ReplaceDialog({ kind, state, onClose, onDone }: ReplaceDialogProps) {
  const name = kind === 'restore' ? state.name : state.title;
  const [keepsBefore, setKeeps] = useState(true);
  const [typed, setTyped] = useState('');
  const call = useRestart(kind === 'restore' ? 'labState.restore' : 'labState.make');
  const work = useTopic('labState.work', null);
  const streams = useTopic('stream.list', null) ?? [];
  const messages = streams.reduce((sum, stream) => sum + stream.messages, 0);
  const size = streams.reduce((sum, stream) => sum + stream.bytes, 0);
  const now = `${counted(streams.length, 'stream')} with ${counted(messages, 'message')} (${bytes(size)})`;
  const run = async () => {
    const done = await call.call({ id: state.id, keepsBefore, confirm: typed });
    if (!done) return;
    const [kept] = done.kept;
    const text = `${(done.tookMs / 1_000).toFixed(1)} s.${kept ? ` ${describeKept('The previous state', kept)}` : ''}`;
    toast({ tone: 'plain', title: `The lab now has the state “${name}”`, text });
    announce(`The lab now has the state “${name}”. ${text}`);
    onDone();
  };
  const label = kind === 'restore' ? 'Restore the state' : 'Replace the lab';
  return (
    <Dialog
      onClose={onClose}
      title={kind === 'restore' ? `Restore “${name}”` : `Begin from “${name}”`}
      icon="restart"
      tone={keepsBefore ? 'plain' : 'down'}
      role={keepsBefore ? 'dialog' : 'alertdialog'}
      leave="Back"
      footer={
        keepsBefore ? (
          <Button size="lg" variant="primary" busy={call.isBusy} onPress={() => void run()}>
            {label}
          </Button>
        ) : (
          <HoldButton
            size="lg"
            label={label}
            hint="delete the current lab"
            isDisabled={typed !== name || call.isBusy}
            onHeld={run}
          />
        )
      }
    >
      <p>
        {kind === 'restore'
          ? `Jetlab stops the lab, copies in the data of “${name}” (${describeHolds(state)}), and starts the lab again.`
          : `Jetlab stops the lab and starts it again empty. Then it creates: ${state.holds.join(' · ')}.`}{' '}
        Applications lose their connections for a few seconds.
      </p>
      {kind === 'restore' && state.persistence === 'ephemeral' && (
        <p>
          This state was saved from an ephemeral lab. The lab becomes ephemeral again: its data is deleted when the
          cluster stops.
        </p>
      )}
      <Checkbox isOn={keepsBefore} onChange={setKeeps} isDisabled={call.isBusy}>
        Save the current lab as a state first
      </Checkbox>
      {call.question}
      {!keepsBefore && (
        <>
          <p>{now} will be deleted on all nodes. You cannot undo this.</p>
          <Field
            label={
              <>
                Type <span className="mono">{name}</span> to confirm
              </>
            }
          >
            {(ids) => <Input {...ids} size="lg" mono value={typed} onChange={setTyped} />}
          </Field>
        </>
      )}
      {work?.at === 'working' && <WorkNote work={work} />}
      {call.error && <ErrorNote error={call.error} />}
    </Dialog>
  );
}
