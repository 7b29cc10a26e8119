import { useEffect, useEffectEvent } from 'react';
import { useUnsaved } from './unsaved.ts';

const commits = new Set<() => void>();

/**
 * Keeps typed text from being lost in a field that applies its value on blur. A shortcut or the Back button removes the
 * field without a blur event, so `commit` is called before such a navigation. A reload asks for confirmation.
 *
 * @param name the field's name while it has uncommitted text; otherwise `null`
 * @public for optional features
 */
export function useTypedText(name: string | null, commit: () => void): void {
  const commitNow = useEffectEvent(commit);
  const isTyped = name !== null;
  useUnsaved(name !== null && { name });
  useEffect(() => {
    if (!isTyped) return undefined;
    const own = () => commitNow();
    commits.add(own);
    return () => void commits.delete(own);
  }, [isTyped]);
}

/** Commits the pending text of every field that uses `useTypedText`, once each. */
export function commitTypedText(): void {
  const pending = [...commits];
  commits.clear();
  for (const commit of pending) commit();
}
