import { useSyncExternalStore } from 'react';

/** The width at which Inspector.module.css changes the layout. */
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
