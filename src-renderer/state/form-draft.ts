import { create } from 'zustand';
import { trackUnsaved } from '#renderer/ui/unsaved.ts';

/**
 * Creates a hook that holds the unsaved changes of a form that exists only once per window; `null` means no changes.
 * The changes survive a visit to another screen. They are kept only in memory, so it is safe for them to contain
 * secrets.
 *
 * @param name shown in the confirmation before the changes are lost
 */
export function createFormDraft<Draft>(name: string): () => [Draft | null, (draft: Draft | null) => void] {
  const useStore = create<{ draft: Draft | null }>(() => ({ draft: null }));
  trackUnsaved(name, useStore, ({ draft }) => (draft === null ? [] : [{ name }]));
  const setDraft = (draft: Draft | null): void => useStore.setState({ draft });
  return function useFormDraft() {
    return [useStore((state) => state.draft), setDraft];
  };
}
