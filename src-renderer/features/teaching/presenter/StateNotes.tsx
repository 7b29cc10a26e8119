import { useEffect, useState } from 'react';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { TextArea } from '#renderer/ui/TextArea.tsx';
import { useUnsaved } from '#renderer/ui/unsaved.ts';
import styles from './Presenter.module.css';

const SAVE_AFTER_MS = 600;

/**
 * The presenter's notes. They are stored with the saved state from which the lab was restored, or else with the
 * workspace.
 */
export function StateNotes() {
  const list = useTopic('labState.list', null);
  const settings = useTopic('settings.value', null);
  const ofState = useCall('labState.setNotes');
  const ofWorkspace = useCall('settings.update');
  if (!list || !settings) return null;
  const state = list.states.find(({ id }) => list.current?.kind === 'saved' && list.current.id === id);
  const error = ofState.error ?? ofWorkspace.error;
  return (
    <section aria-label="Notes of the lab state" className={styles.notes}>
      <h3>
        Notes <span>{state ? `of “${state.name}”` : ''}</span>
      </h3>
      {state ? (
        // Until the presenter has written notes, start with the description (`note`) that was entered when the state
        // was saved.
        <Editor
          key={state.id}
          notes={state.notes || state.note}
          onSave={(notes) => ofState.call({ id: state.id, notes })}
        />
      ) : (
        <Editor key="workspace" notes={settings.notes} onSave={(notes) => ofWorkspace.call({ notes })} />
      )}
      {error && <ErrorNote error={error} />}
    </section>
  );
}

/** An editor for notes that saves shortly after the last keystroke. */
function Editor({ notes, onSave }: { notes: string; onSave: (notes: string) => Promise<unknown> }) {
  const [text, setText] = useState(notes);
  const [saved, setSaved] = useState(notes);
  useUnsaved(text !== saved && { name: 'The notes' });
  useEffect(() => {
    if (text === saved) return undefined;
    const timer = setTimeout(() => {
      setSaved(text);
      void onSave(text);
    }, SAVE_AFTER_MS);
    return () => clearTimeout(timer);
  });
  return <TextArea value={text} onChange={setText} rows={8} aria-label="Notes" maxLength={20_000} />;
}
