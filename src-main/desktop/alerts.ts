import { app, BrowserWindow, Notification } from 'electron';
import type { Host } from '#features/contracts.ts';
import type { Alert } from '#features/health/model/alert.ts';
import { showBox } from './message-box.ts';

type Open = (what: Pick<Alert, 'site' | 'about'>) => void;

/**
 * Shows the host's alerts as system notifications, even while no window is open. A click opens the screen that the
 * alert is about.
 */
export function showAlerts(options: { host: Host; open: Open }): void {
  if (!Notification.isSupported()) return;
  const showInWindow = createDialogFallback(options.open);
  // Keeps references, because a garbage-collected notification does not receive its click.
  const shown = new Set<Notification>();
  const show = (alert: Alert): void => {
    const { title, text } = alert;
    const notification = new Notification({ title, body: text });
    shown.add(notification);
    notification.on('click', () => options.open(alert));
    notification.on('close', () => shown.delete(notification));
    notification.on('failed', () => {
      shown.delete(notification);
      showInWindow(alert);
    });
    notification.show();
  };
  options.host.watch('alert.value', null, ({ latest }) => {
    if (latest === null) return;
    options.host.call('alert.take', { at: latest.at }).then(
      (isOurs) => isOurs && show(latest),
      // A failure is ignored: it means that the host has stopped.
      () => undefined,
    );
  });
}

/**
 * Returns a function that shows an alert in a dialog. It is the fallback for when the system refuses a notification, as
 * macOS does if the app lacks the permission to notify. The newest alert waits until a window has the focus, because on
 * macOS a dialog without a window would block this process until the user answers it.
 */
function createDialogFallback(open: Open): (alert: Alert) => void {
  let waiting: Alert | null = null;
  let isShowing = false;
  const notify = async (): Promise<void> => {
    const [alert, window] = [waiting, BrowserWindow.getFocusedWindow()];
    if (alert === null || window === null || isShowing) return;
    [waiting, isShowing] = [null, true];
    const { response } = await showBox(window, {
      message: `${new Date(alert.at).toLocaleString()}: ${alert.title}`,
      detail:
        `${alert.text}\n\nThe system refused to show this as a notification. ` +
        'Allow notifications for Jetlab in the settings of the system, or turn them off in those of Jetlab.',
      buttons: ['Show', 'Close'],
      cancelId: 1,
    });
    isShowing = false;
    if (response === 0) open(alert);
    await notify();
  };
  app.on('browser-window-focus', () => void notify());
  return (alert) => {
    waiting = alert;
    app.dock?.bounce();
    void notify();
  };
}
