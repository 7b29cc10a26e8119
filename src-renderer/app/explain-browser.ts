import { FAILURE_PARAMETER, WINDOW_FAILURES } from '#features/settings/contract/window-failure.ts';
import { toast } from '#renderer/ui/toasts.ts';

/**
 * Shows a toast with the reason if the desktop app's window failed and the app opened this browser tab instead. The
 * reason is in the URL fragment, so call this before the fragment is removed.
 */
export function explainBrowser(): void {
  const failure = new URLSearchParams(location.hash.slice(1)).get(FAILURE_PARAMETER);
  const reason = Object.entries(WINDOW_FAILURES).find(([name]) => name === failure)?.[1];
  if (reason === undefined) return;
  toast({
    tone: 'down',
    title: 'Jetlab has opened in the browser',
    text: `The reason: ${reason}. To end the cluster, quit Jetlab in the tray, or run "jetlab down".`,
  });
}
