import { useSyncExternalStore } from 'react';

/** The media query for a docked inspector. Must match the breakpoint in Inspector.module.css. */
const DOCKED = '(min-width: 1280px)';

/** Whether the inspector is beside the content. In a narrower window it covers the content. */
export function useIsDocked(): boolean {
  return useSyncExternalStore(onDockedChange, () => matchMedia(DOCKED).matches);
}

function onDockedChange(notify: () => void): () => void {
  const query = matchMedia(DOCKED);
  query.addEventListener('change', notify);
  return () => query.removeEventListener('change', notify);
}
