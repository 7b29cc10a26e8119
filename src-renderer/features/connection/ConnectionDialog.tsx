import { useState, type ClipboardEvent } from 'react';
import type { ConnectionId } from '#basics/nats/connection.ts';
import {
  NEW_CONNECTION,
  SECRET_WORDS,
  type ConnectionDraft,
  type ConnectionForm,
  type OwnConnection,
} from '#features/connection/model/own-connection.ts';
import { toastRefusal } from '#renderer/actions/toast-refusal.ts';
import { useAnswer, useCall } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { currentPath, currentTarget, openTarget } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { readText } from '#renderer/ui/read-text.ts';
import { ColourSelect } from './ColourSelect.tsx';
import styles from './ConnectionDialog.module.css';
import { DiagnosisView } from './DiagnosisView.tsx';
import { LoginFields } from './LoginFields.tsx';
import { MoreFields } from './MoreFields.tsx';

/**
 * Opens the dialog that creates or edits a connection.
 *
 * @param id the connection to edit; `null` for a new one
 */
export function openConnectionDialog(id: ConnectionId | null): void {
  openDialog((close) => <ConnectionDialog id={id} onClose={close} />);
}

function ConnectionDialog({ id, onClose }: { id: ConnectionId | null; onClose: () => void }) {
  const { answer, error } = useAnswer('connection.form', { id });
  if (answer) return <FormDialog id={id} start={answer} onClose={onClose} />;
  return (
    error && (
      <Dialog onClose={onClose} title="Edit a connection" leave="Close">
        <ErrorNote error={error} />
      </Dialog>
    )
  );
}

function FormDialog({ id, start, onClose }: { id: ConnectionId | null; start: ConnectionForm; onClose: () => void }) {
  const [own, setOwn] = useState(start.own ?? NEW_CONNECTION);
  const [secret, setSecret] = useState<ConnectionDraft['secret']>(null);
  const paste = useCall('connection.readPasted');
  const examine = useCall('connection.examineDraft');
  const save = useCall('connection.save');
  const [diagnosis, setDiagnosis] = useState<Awaited<ReturnType<typeof examine.call>>>();
  const draft = { own, secret, replaces: id };
  const error = paste.error ?? save.error ?? examine.error;

  const change = (changes: Partial<OwnConnection>) => {
    if (changes.way !== undefined && changes.way !== own.way) setSecret(null);
    setDiagnosis(undefined);
    setOwn({ ...own, ...changes });
  };
  const pasted = async (event: ClipboardEvent<HTMLInputElement>) => {
    const { selectionStart, selectionEnd, value } = event.currentTarget;
    // Extract connection settings from a paste only if it replaces the whole address. Otherwise paste it as plain text.
    if (selectionStart !== 0 || selectionEnd !== value.length) return;
    event.preventDefault();
    const [file] = event.clipboardData.files;
    const text = file
      ? await readText(file).catch((error: unknown) => toastRefusal(error, 'connection.paste'))
      : event.clipboardData.getData('text');
    if (typeof text !== 'string') return;
    const answer = await paste.call({ text });
    if (answer === undefined) return;
    change(answer.found as Partial<OwnConnection>);
    if (answer.hasSecret) setSecret({ from: 'pasted', text });
  };
  const test = async () => {
    save.clearError();
    setDiagnosis(undefined);
    setDiagnosis(await examine.call(draft));
  };
  const keep = async () => {
    examine.clearError();
    const saved = await save.call(draft);
    if (saved === undefined) return;
    onClose();
    if (id !== null && id === currentTarget() && saved.id !== id) openTarget(saved.id, currentPath());
  };
  const isComplete = own.url.trim() !== '';
  return (
    <Dialog
      onClose={onClose}
      title={start.own ? `Edit ${start.own.name}` : 'New connection'}
      icon="plug"
      size="lg"
      footer={
        <>
          <Button size="lg" busy={examine.isBusy} isDisabled={!isComplete} onPress={() => void test()}>
            Test
          </Button>
          <Button
            size="lg"
            variant="primary"
            busy={save.isBusy}
            isDisabled={!isComplete || own.name.trim() === ''}
            onPress={() => void keep()}
          >
            Save
          </Button>
        </>
      }
    >
      <Field
        label="Address"
        help="One or more, with commas between them. You can also paste a context file or a credentials file here."
      >
        {(ids) => (
          <Input
            {...ids}
            mono
            autoFocus
            placeholder="nats://host:4222"
            value={own.url}
            onChange={(url) => change({ url })}
            onPaste={(event) => void pasted(event)}
          />
        )}
      </Field>
      <div className={styles.pair}>
        <Field label="Name">{(ids) => <Input {...ids} value={own.name} onChange={(name) => change({ name })} />}</Field>
        <Field label="Colour">
          {(ids) => <ColourSelect {...ids} value={own.colour} onChange={(colour) => change({ colour })} />}
        </Field>
      </div>
      <LoginFields
        own={own}
        onChange={change}
        secret={secret}
        onSecret={(text) => {
          setDiagnosis(undefined);
          setSecret({ from: 'typed', text });
        }}
        isKept={start.hasSecret && start.own?.way === own.way}
      />
      {SECRET_WORDS[own.way] && !start.hasKeychain && (
        <p className="text-2 fs-12">
          This computer has no keychain. Jetlab asks for the {SECRET_WORDS[own.way]} each time it starts.
        </p>
      )}
      <MoreFields own={own} onChange={change} />
      {diagnosis && <DiagnosisView diagnosis={diagnosis} />}
      {error && <ErrorNote error={error} causeTitle="Details" />}
    </Dialog>
  );
}
