import { useEffect, useId, useRef, useState, type KeyboardEvent } from 'react';
import type { ValueOf } from '#features/contracts.ts';
import { fieldNamesIn } from '#features/project/model/request/secret-fields.ts';
import { matches } from '#renderer/actions/index.ts';
import { YamlEditor } from '#renderer/features/files/YamlEditor.tsx';
import { useCall, useHost, useTopic } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { ConflictDialog } from './ConflictDialog.tsx';
import { useEnvironment } from './Environment.tsx';
import { Outcome } from './Outcome.tsx';
import { REQUESTS_PATH } from './request-paths.ts';
import styles from './RequestDetail.module.css';
import { SecretsButton } from './SecretsButton.tsx';
import { useNewName } from './use-new-name.ts';
import { useRequestText, type RequestText } from './use-request-text.ts';

interface RequestDetailProps {
  path: string;
  found: ValueOf<'request.files'>;
  /** Called with the new path just before the request is renamed. */
  onRename: (path: string) => void;
}

/** Shows the editor for one request file, and beside it the result of sending the request. */
export function RequestDetail({ path, found, onRename }: RequestDetailProps) {
  const host = useHost();
  const request = useRequestText(path, found);
  const { text, isFile, isChanged, theirs, problems, remarks, error } = request;
  const outcomes = useTopic('request.outcomes', { path }) ?? [];
  const environment = useEnvironment(found.environments, path);
  const [isMerging, setMerging] = useState(false);
  const send = useCall('request.run');
  const name = useNewName(path, found.files, onRename);
  const nameField = useRef<HTMLInputElement>(null);
  const problemId = useId();
  const canSend = text !== null && name.problem === null && !problems?.length && environment.elsewhere === null;
  const run = () => {
    if (canSend && !send.isBusy) void send.call({ path, text, environment: environment.name });
  };
  const save = () => {
    if (name.problem !== null) nameField.current?.focus();
    else if (theirs) setMerging(true);
    else if (text !== null && isChanged) void request.save(text);
  };
  const change = (edited: string) => {
    send.clearError();
    request.change(edited);
  };
  const actions = { run, save };
  // If the user presses the Run or Save shortcut in the name field, the action waits here until the request has been
  // renamed.
  const queued = useRef<{ path: string; action: keyof typeof actions } | null>(null);
  useEffect(() => {
    if (queued.current?.path !== path) return;
    const { action } = queued.current;
    queued.current = null;
    actions[action]();
  });
  const onKeyDown = (event: KeyboardEvent) => {
    const action = matches(event.nativeEvent, 'Mod+Enter')
      ? 'run'
      : matches(event.nativeEvent, 'Mod+S')
        ? 'save'
        : null;
    if (action === null || isMerging) return;
    event.preventDefault();
    if (name.wanted === path || name.problem !== null) return actions[action]();
    queued.current = { path: name.wanted, action };
    name.apply();
  };
  if (!isFile && text === null)
    return (
      <div className="padded">
        <EmptyState icon="file" title={`There is no ${path}`}>
          It was removed or renamed, or this branch does not have it. It is here again as soon as the file is.
        </EmptyState>
      </div>
    );
  const separator = found.folder.includes('\\') ? '\\' : '/';
  const file = [found.folder, ...path.split('/')].join(separator);
  return (
    <section className={styles.detail} aria-label={path} onKeyDown={onKeyDown}>
      <header className={styles.bar}>
        {isFile ? (
          <span className="row grow" title={file}>
            <CopyValue value={file} label="path of the file">
              {file
                .split(separator)
                .slice(-path.split('/').length - 2)
                .join(separator)}
            </CopyValue>
          </span>
        ) : (
          <Input
            ref={nameField}
            aria-label="Name of the file"
            aria-invalid={name.problem !== null}
            aria-describedby={name.problem === null ? undefined : problemId}
            mono
            value={name.text}
            onChange={name.change}
            onBlur={name.apply}
            onKeyDown={(event) => matches(event.nativeEvent, 'Enter') && name.apply()}
            className="grow"
          />
        )}
        <SecretsButton names={fieldNamesIn(text ?? '', 'secret')} />
        {environment.choice && (
          <Select label="Environment" size="sm" className={styles.choice} {...environment.choice} />
        )}
        <SaveButtons path={path} request={request} onSave={save} />
        <Button variant="primary" size="sm" icon="send" busy={send.isBusy} isDisabled={!canSend} onPress={run}>
          Send
        </Button>
      </header>
      <div className={styles.notes}>
        {name.problem !== null && (
          <Note kind="late" role="alert">
            <span id={problemId}>{name.problem}</span>
          </Note>
        )}
        {error && <ErrorNote error={error} />}
        {environment.elsewhere}
        {theirs && (
          <Note
            kind="late"
            title="Another program has changed this file"
            role="alert"
            actions={
              <Button size="sm" onPress={() => setMerging(true)}>
                Compare and merge
              </Button>
            }
          >
            Your text is not saved.
          </Note>
        )}
        {request.isRemoved && (
          <Note kind="late" title="Another program has removed this file" role="alert">
            Your text is not saved. Save makes the file again.
          </Note>
        )}
      </div>
      <div className={styles.halves}>
        <div className={styles.half}>
          {text !== null && (
            <YamlEditor
              label={`Text of ${path}`}
              text={text}
              onChange={change}
              problems={problems}
              isChecking={request.isChecking}
              // Ignore errors: the editor works without completions, and a banner reports when the host is unreachable.
              complete={(written, position) =>
                host.call('request.complete', { text: written, position }).catch(() => null)
              }
            />
          )}
          {remarks.length > 0 && (
            <ul className={styles.remarks} aria-label="Remarks">
              {remarks.map((remark, i) => (
                <li key={i}>
                  Line {remark.line}: {remark.text}.
                </li>
              ))}
            </ul>
          )}
        </div>
        <div className={styles.half} role="region" aria-label="Result" tabIndex={0}>
          {send.error && <ErrorNote error={send.error} />}
          {text !== null && (
            <Outcome
              key={outcomes[0]?.at}
              outcomes={outcomes}
              present={{ version: request.version, environment: environment.name }}
            />
          )}
        </div>
      </div>
      {isMerging && <Conflict path={path} request={request} onClose={() => setMerging(false)} />}
    </section>
  );
}

function Conflict({ path, request, onClose }: { path: string; request: RequestText; onClose: () => void }) {
  const { text, base, theirs } = request;
  if (theirs === null || text === null) return null;
  const settle = (written: string | null) => {
    if (written === null) request.discard();
    else void request.save(written);
    onClose();
  };
  return <ConflictDialog path={path} base={base} mine={text} theirs={theirs} onSettle={settle} onClose={onClose} />;
}

function SaveButtons({ path, request, onSave }: { path: string; request: RequestText; onSave: () => void }) {
  const remove = useCall('request.remove');
  const discard = () => {
    request.discard();
    if (!request.isFile) navigate(REQUESTS_PATH);
  };
  const removeFile = async () => {
    if ((await remove.call({ path })) !== undefined) navigate(REQUESTS_PATH);
  };
  if (!request.isChanged)
    return (
      <>
        {remove.error && <ErrorNote error={remove.error} />}
        <HoldButton label="Remove" hint={`remove ${path}`} size="sm" onHeld={removeFile} />
      </>
    );
  return (
    <>
      <Button size="sm" variant="quiet" onPress={discard}>
        Discard
      </Button>
      <Button size="sm" busy={request.isSaving} onPress={onSave}>
        Save
      </Button>
    </>
  );
}
