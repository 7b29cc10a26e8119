import { useState, type KeyboardEvent } from 'react';
import { checkRequestName } from '#features/project/model/request/request-name.ts';
import { matches } from '#renderer/actions/index.ts';
import { YamlEditor } from '#renderer/features/files/YamlEditor.tsx';
import { useAnswer, useCall, useTopic } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { ConflictDialog } from './ConflictDialog.tsx';
import { useMockDrafts } from './drafts.ts';
import styles from './MocksView.module.css';
import { FIRST_MOCK, typedPath } from './new-request.ts';

const CHECK_AFTER_MS = 250;

interface MockDialogProps {
  path: string;
  /** The paths that a new mock cannot take. */
  taken: readonly string[];
  onClose: () => void;
}

/** Edits the file of a mock. Closing the dialog keeps an unsaved text as a draft. */
export function MockDialog({ path, taken, onClose }: MockDialogProps) {
  const { drafts, change, drop } = useMockDrafts();
  const draft = drafts[path];
  // A new mock exists only as a draft, and so does one whose file was removed meanwhile.
  const isFile = useTopic('mock.files', null)?.files.some((file) => file.path === path) ?? draft?.base !== null;
  const [name, setName] = useState(path);
  const wanted = isFile && name === path ? path : (typedPath(name) ?? path);
  const clash = taken.includes(wanted) ? `There is a mock ${wanted} already. Choose another name.` : null;
  const nameProblem = wanted === path ? null : (checkRequestName(wanted) ?? clash);
  const [refusals, setRefusals] = useState(0);
  // Read the file again after a refused save, because another program may have changed or created it.
  const read = useAnswer('mock.read', isFile || refusals > 0 ? { path } : undefined, { again: refusals });
  const text = draft?.text ?? read.answer?.text ?? null;
  const base = isFile ? (draft ? draft.base : read.answer) : null;
  const checked = useAnswer('mock.check', text === null ? undefined : { text }, { quietMs: CHECK_AFTER_MS });
  const save = useCall('mock.save');
  const remove = useCall('mock.remove');
  const finish = () => {
    drop(path);
    onClose();
  };
  const write = async (written = text, over = base) => {
    if (written === null || nameProblem !== null) return;
    if (written !== text) change(path, { text: written, base: over });
    if ((await save.call({ path: wanted, text: written, base: over?.version ?? null })) !== undefined) finish();
    else if (wanted === path) setRefusals((count) => count + 1);
  };
  const isOther = read.answer?.version !== base?.version && read.answer?.text !== text;
  const theirs = refusals > 0 && read.isCurrent && isOther ? read.answer : null;
  const onKeyDown = (event: KeyboardEvent) => {
    if (!matches(event.nativeEvent, 'Mod+S')) return;
    event.preventDefault();
    if (draft && !save.isBusy) void write();
  };
  const error = save.error ?? remove.error ?? read.error;
  if (theirs !== null && text !== null) {
    const settle = (written: string | null) => (written === null ? finish() : void write(written, theirs));
    return (
      <ConflictDialog
        path={path}
        base={base?.text ?? ''}
        mine={text}
        theirs={theirs}
        onSettle={settle}
        onClose={() => setRefusals(0)}
      />
    );
  }
  return (
    <Dialog
      onClose={!isFile && text === FIRST_MOCK && name === path ? finish : onClose}
      title={isFile ? `Edit ${path}` : 'New mock'}
      icon="file"
      size="xl"
      leave="Close"
      footer={
        <>
          {draft ? (
            <Button size="lg" onPress={finish}>
              Discard
            </Button>
          ) : (
            <HoldButton
              label="Remove"
              hint={`remove ${path}`}
              size="lg"
              onHeld={async () => (await remove.call({ path })) !== undefined && finish()}
            />
          )}
          <Button
            size="lg"
            variant="primary"
            busy={save.isBusy}
            isDisabled={!draft || nameProblem !== null}
            onPress={() => void write()}
          >
            Save
          </Button>
        </>
      }
    >
      {error && <ErrorNote error={error} />}
      {(!isFile || name !== path) && (
        <Field label="File name" error={nameProblem}>
          {(ids) => <Input {...ids} mono value={name} onChange={setName} onKeyDown={onKeyDown} />}
        </Field>
      )}
      <div className={styles.editor} role="presentation" onKeyDown={onKeyDown}>
        {text !== null && (
          <YamlEditor
            label={`Text of ${path}`}
            text={text}
            onChange={(next) => change(path, { text: next, base })}
            problems={checked.answer?.problems ?? null}
            isChecking={!checked.isCurrent}
          />
        )}
      </div>
      {checked.answer?.remarks.map(({ line, text: remark }) => (
        <p key={`${line} ${remark}`} className="text-late fs-12">
          Line {line}: {remark}.
        </p>
      ))}
    </Dialog>
  );
}
