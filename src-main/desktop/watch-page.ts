import type { BrowserWindow } from 'electron';
import type { WindowFailure } from '#features/settings/contract/window-failure.ts';

const POLL_MS = 250;
/** Chromium's error code for a page load that was replaced by another load. */
const ERR_ABORTED = -3;
const RELOADS_PER_MINUTE = 3;

/**
 * Reloads a window's page after a crash, and calls `giveUp` if that does not help, or if no page appears in time.
 * Returns the function for the page's own report that it is there: Electron's load events also fire for an empty page.
 */
export function watchPage(
  window: BrowserWindow,
  timeoutMs: number,
  giveUp: (failure: WindowFailure) => void,
): () => void {
  const contents = window.webContents;
  let timer: NodeJS.Timeout | undefined;
  const fail = (failure: WindowFailure): void => {
    clearInterval(timer);
    giveUp(failure);
  };
  const expectPage = (): void => {
    clearInterval(timer);
    // Counts polls instead of elapsed time, so that a stalled process or a sleeping computer does not cause a timeout.
    let left = Math.ceil(timeoutMs / POLL_MS);
    timer = setInterval(() => --left === 0 && fail('blank'), POLL_MS);
  };
  let crashes: number[] = [];
  contents.on('render-process-gone', (_event, { reason }) => {
    if (reason === 'clean-exit' || window.isDestroyed()) return;
    crashes = [...crashes.filter((at) => Date.now() - at < 60_000), Date.now()];
    if (crashes.length > RELOADS_PER_MINUTE) return fail('crashed');
    expectPage();
    // Deferred, because Chromium is still tearing down the old page during this event.
    setImmediate(() => window.isDestroyed() || contents.reload());
  });
  contents.on('did-navigate', expectPage);
  contents.on('did-fail-load', (_event, code, _description, _url, isMainFrame) => {
    if (isMainFrame && code !== ERR_ABORTED) fail('load-failed');
  });
  contents.on('unresponsive', () => fail('unresponsive'));
  window.once('closed', () => clearInterval(timer));
  expectPage();
  return () => clearInterval(timer);
}
