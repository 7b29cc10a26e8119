import { dialog, type BrowserWindow, type MessageBoxOptions, type MessageBoxReturnValue } from 'electron';

/** Shows a message box of the system, with a title. Without a window it blocks the app on macOS. */
export function showBox(window: BrowserWindow | null, options: MessageBoxOptions): Promise<MessageBoxReturnValue> {
  const titled = { title: 'Jetlab', noLink: true, ...options };
  return window === null ? dialog.showMessageBox(titled) : dialog.showMessageBox(window, titled);
}

export const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
