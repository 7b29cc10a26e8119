import { useState } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { LabState } from '#features/lab-state/model/lab-state.ts';
import { useCall, useHost } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { bytes } from '#renderer/ui/figures.ts';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import { describeHolds } from './format-state.ts';
import styles from './LabStates.module.css';

interface StateRowProps {
  state: LabState;
  /** Whether this is the saved state that was most recently saved or restored. */
  isCurrent: boolean;
  isBusy: boolean;
  onRestore: () => void;
}

/** One saved state: its content, and the buttons to restore, rename and remove it. */
export function StateRow({ state, isCurrent, isBusy, onRestore }: StateRowProps) {
  const host = useHost();
  const [name, setName] = useState<string | null>(null);
  const rename = useCall('labState.rename');
  const save = async () => {
    if (name === null) return;
    if (await rename.call({ id: state.id, name: name.trim(), note: state.note })) setName(null);
  };
  const remove = () =>
    openDialog((close) => (
      <ConfirmDialog
        title={`Remove “${state.name}”`}
        word={state.name}
        confirmLabel="Remove the state"
        onConfirm={(confirm) => host.call('labState.remove', { id: state.id, confirm })}
        explain={(thrown) => toErrorData(thrown, 'labState.remove')}
        onClose={close}
      >
        <p>
          Jetlab deletes the saved state with {describeHolds(state)} and frees {bytes(state.bytes)} on the disk. You
          cannot undo this. The current lab does not change.
        </p>
      </ConfirmDialog>
    ));
  return (
    <li className={styles.row}>
      <div className={styles.what}>
        {name === null ? (
          <b>{state.name}</b>
        ) : (
          <form
            className="row gap-6"
            onSubmit={(event) => {
              event.preventDefault();
              void save();
            }}
          >
            <Input value={name} onChange={setName} aria-label={`New name of ${state.name}`} autoFocus />
            <Button type="submit" size="sm" isDisabled={name.trim() === ''} busy={rename.isBusy}>
              Rename
            </Button>
          </form>
        )}
        <span className={styles.chips}>
          {isCurrent && <span className="text-accent fs-12">the lab started from this</span>}
          {state.persistence === 'ephemeral' && (
            <Chip kind="tolerant" title="After a restore, its data is deleted when the cluster stops.">
              Ephemeral
            </Chip>
          )}
        </span>
        {state.note && <span>{state.note}</span>}
        <span className="text-2 fs-12">
          {dateAndClock(state.savedAt)} · {describeHolds(state)}
          {state.version && ` · nats-server ${state.version}`}
        </span>
        {state.streams.length > 0 && (
          <span className={cx('text-2 fs-12', styles.streams)}>
            {state.streams
              .slice(0, 6)
              .map((stream) => `${stream.name} R${stream.replicas}`)
              .join(', ')}
            {state.streams.length > 6 && ` and ${state.streams.length - 6} more`}
          </span>
        )}
        {rename.error && <ErrorNote error={rename.error} />}
      </div>
      <span className="row gap-6 rigid">
        <Button isDisabled={isBusy} aria-label={`Restore ${state.name}`} onPress={onRestore}>
          Restore…
        </Button>
        <Button
          variant="quiet"
          aria-label={`Rename ${state.name}`}
          onPress={() => setName(name === null ? state.name : null)}
        >
          Rename
        </Button>
        <HoldButton label="Remove" hint={`remove ${state.name}`} isDisabled={isBusy} onHeld={remove} />
      </span>
    </li>
  );
}
