import { useEffect } from 'react';
import type { PageReport } from '#features/settings/contract/window.ts';
import type { HostClient } from '#renderer/host/index.ts';

/** Tells the desktop app that this page is there. Without this report, the app offers the browser. */
export function usePageReport(host: HostClient): void {
  useEffect(() => {
    if (window.jetlab === undefined) return undefined;
    const done = new AbortController();
    const report = (state: PageReport['state']): void => {
      const characters = document.body.textContent.trim().length;
      // Ignore a failure: the desktop app notices that the report is missing.
      if (!done.signal.aborted) host.call('window.reportPage', { state, characters }).catch(() => undefined);
      if (state === 'drawn') done.abort();
    };
    const reportCovered = (): void => {
      if (document.hidden) report('covered');
    };
    document.addEventListener('visibilitychange', reportCovered, done);
    reportCovered();
    // The inner callback runs only after Chromium has drawn a frame.
    requestAnimationFrame(() => requestAnimationFrame(() => report('drawn')));
    return () => done.abort();
  }, [host]);
}
