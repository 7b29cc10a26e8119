import type { ReactNode } from 'react';
import { create } from 'zustand';
import { Button } from '#renderer/ui/Button.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { trackUnsaved } from '#renderer/ui/unsaved.ts';

interface FormDraft<Draft> {
  /** `null` means no changes. */
  draft: Draft | null;
  setDraft: (draft: Draft | null) => void;
  /** A question to show if somebody else has saved since the draft began. The form must not save until it is `null`. */
  conflict: ReactNode;
}

/**
 * Creates a hook that holds the unsaved changes of a form that exists only once per window. The changes survive a visit
 * to another screen. They are kept only in memory, so it is safe for them to contain secrets.
 *
 * The hook takes the saved value that the form replaces as a whole, and whether the form is saving.
 *
 * @param name shown in the confirmation before the changes are lost
 */
export function createFormDraft<Draft>(name: string): (saved: unknown, isSaving: boolean) => FormDraft<Draft> {
  const useStore = create<{ draft: Draft | null; base: string }>(() => ({ draft: null, base: '' }));
  trackUnsaved(name, useStore, ({ draft }) => (draft === null ? [] : [{ name }]));
  return function useFormDraft(saved, isSaving) {
    const { draft, base } = useStore();
    const now = JSON.stringify(saved);
    const setDraft = (next: Draft | null) =>
      useStore.setState((state) => ({ draft: next, base: state.draft === null ? now : state.base }));
    const keep = (
      <Button size="sm" onPress={() => useStore.setState({ base: now })}>
        Keep my version
      </Button>
    );
    const conflict =
      draft === null || base === now || saved === undefined || isSaving ? null : (
        <Note kind="late" role="alert" title="Somebody else has changed this since you began" actions={keep}>
          Your version lacks their changes, and would replace them. Discard your changes to see theirs.
        </Note>
      );
    return { draft, setDraft, conflict };
  };
}
