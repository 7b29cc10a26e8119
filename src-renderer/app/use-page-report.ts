import { useEffect } from 'react';
import type { PageReport } from '#features/settings/contract/window.ts';
import type { HostClient } from '#renderer/host/index.ts';

const RETRY_MS = 100;

/**
 * Tells the desktop app that this page is drawn and has content. Without this report, the app assumes that the window
 * has failed, and opens Jetlab in the browser instead.
 */
export function usePageReport(host: HostClient): void {
  useEffect(() => {
    if (window.jetlab === undefined) return undefined;
    // Ignore a failure: the desktop app notices that the report is missing.
    const report = (page: PageReport): void => void host.call('window.reportPage', page).catch(() => undefined);
    let frame = 0;
    let retry: ReturnType<typeof setTimeout> | undefined;
    const reportCovered = (): void => report({ state: document.hidden ? 'covered' : 'uncovered' });
    const reportDrawn = (): void => {
      const characters = document.body.innerText.trim().length;
      if (characters === 0) {
        retry = setTimeout(afterNextFrame, RETRY_MS);
        return;
      }
      document.removeEventListener('visibilitychange', reportCovered);
      report({ state: 'drawn', characters });
    };
    // Nest two animation frames: the inner callback runs only after Chromium has drawn the first frame.
    const afterNextFrame = (): void => {
      frame = requestAnimationFrame(() => (frame = requestAnimationFrame(reportDrawn)));
    };
    document.addEventListener('visibilitychange', reportCovered);
    if (document.hidden) reportCovered();
    afterNextFrame();
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(retry);
      document.removeEventListener('visibilitychange', reportCovered);
    };
  }, [host]);
}
