import { useSyncExternalStore } from 'react';

/** The media query for a docked inspector. Must match the breakpoint in Inspector.module.css. */
const DOCKED = '(min-width: 1280px)';

/** Whether the window is wide enough to dock the inspector beside the content. Otherwise the inspector covers it. */
export function useIsDocked(): boolean {
  return useSyncExternalStore(onDockedChange, () => matchMedia(DOCKED).matches);
}

function onDockedChange(notify: () => void): () => void {
  const query = matchMedia(DOCKED);
  query.addEventListener('change', notify);
  return () => query.removeEventListener('change', notify);
}
