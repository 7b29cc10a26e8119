import { useEffect } from 'react';
import type { HostClient } from '#renderer/host/index.ts';
import { registerStoredDrafts } from '#renderer/state/earlier-drafts.ts';
import { confirmLeavingWith, takeSafeLeave } from '#renderer/state/leave-page.ts';
import { subscribeUnsaved, unsavedWork } from '#renderer/ui/unsaved.ts';

/** Makes the browser or the desktop app ask before unsaved work is lost. */
export function useUnsavedGuard(host: HostClient): void {
  useEffect(() => registerStoredDrafts(), []);
  useEffect(() => (window.jetlab === undefined ? guardInBrowser() : guardInApp(host)), [host]);
}

/**
 * Makes the browser ask for confirmation before the user leaves a page with unsaved work. A browser cannot tell a
 * reload from closing the tab, so it also asks if the work would survive a reload.
 */
function guardInBrowser(): () => void {
  const ask = (event: BeforeUnloadEvent): void => {
    if (!takeSafeLeave() && unsavedWork().length > 0) event.preventDefault();
  };
  addEventListener('beforeunload', ask);
  return () => removeEventListener('beforeunload', ask);
}

function guardInApp(host: HostClient): () => void {
  const report = (): void => {
    const work = unsavedWork().map(({ name, survivesReload = false }) => ({ name, survivesReload }));
    // Ignore a failure, which happens only while the desktop app quits.
    host.call('window.setUnsaved', { work }).catch(() => undefined);
  };
  report();
  confirmLeavingWith(() => host.call('window.confirmLoad', null).catch(() => false));
  const unsubscribe = subscribeUnsaved(report);
  return () => {
    unsubscribe();
    confirmLeavingWith(null);
  };
}
