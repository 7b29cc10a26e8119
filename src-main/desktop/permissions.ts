import type { Session, WebContents } from 'electron';
import { isAppPage } from './app-protocol.ts';

/** The `window.open` name by which a page asks for the audience window of a presentation. */
const AUDIENCE_NAME = 'jetlab-audience';

/** The permission to write to the clipboard. */
const COPY = 'clipboard-sanitized-write';

/**
 * Denies every permission except two: writing to the clipboard, and using a file that the user has chosen in a dialog.
 * Allows downloads only of files that the app's own pages have created.
 */
export function denyPermissions(session: Session): void {
  session.setPermissionRequestHandler((_contents, permission, decide) => decide(permission === COPY));
  session.setPermissionCheckHandler((_contents, permission, origin, { isDirectory }) => {
    // Chromium runs this check before each use of a file that the user has chosen. Allow reading as well as writing,
    // because a page can write only to a file that it may read.
    return permission === COPY || (permission === 'fileSystem' && isDirectory !== true && isAppPage(origin));
  });
  session.setDevicePermissionHandler(() => false);
  session.on('will-download', (event, item) => {
    const [, page = ''] = /^blob:(.*)/.exec(item.getURL()) ?? [];
    if (!isAppPage(page)) event.preventDefault();
  });
}

/**
 * Keeps a window on the app's own pages: it may not navigate elsewhere, embed webviews or open new windows. A request
 * for the audience window of a presentation calls `openAudience` instead.
 */
export function denyNavigation(contents: WebContents, openAudience: () => void): void {
  contents.on('will-navigate', (event) => {
    if (!isAppPage(event.url)) event.preventDefault();
  });
  contents.on('will-redirect', (event) => event.preventDefault());
  contents.on('will-attach-webview', (event) => event.preventDefault());
  contents.setWindowOpenHandler(({ url, frameName }) => {
    if (isAppPage(url) && frameName === AUDIENCE_NAME) openAudience();
    return { action: 'deny' };
  });
}
