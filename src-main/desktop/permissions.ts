import type { Session, WebContents } from 'electron';
import { isAppPage } from './app-protocol.ts';

/** The permission to write to the clipboard. */
const COPY = 'clipboard-sanitized-write';

/** Denies every permission except writing to the clipboard, and all downloads: a page saves through `window.saveAs`. */
export function denyPermissions(session: Session): void {
  session.setPermissionRequestHandler((_contents, permission, decide) => decide(permission === COPY));
  session.setPermissionCheckHandler((_contents, permission) => permission === COPY);
  session.setDevicePermissionHandler(() => false);
  session.on('will-download', (event) => event.preventDefault());
}

/**
 * Keeps a window on the app's own pages: it may not navigate elsewhere, embed webviews or open windows. If it asks for
 * a new window with a page of the app, `open` gets the address and the name of that window.
 */
export function denyNavigation(contents: WebContents, open: (url: string, name: string) => void): void {
  contents.on('will-navigate', (event) => {
    if (!isAppPage(event.url)) event.preventDefault();
  });
  contents.on('will-redirect', (event) => event.preventDefault());
  contents.on('will-attach-webview', (event) => event.preventDefault());
  contents.setWindowOpenHandler(({ url, frameName }) => {
    if (isAppPage(url)) open(url, frameName);
    return { action: 'deny' };
  });
}
