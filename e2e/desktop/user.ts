import type { DesktopApp } from './desktop-app.ts';

/** Makes all later message boxes of the app answer with the button of this name. */
export async function answer(desktop: DesktopApp, button: string, remember = false): Promise<void> {
  await desktop.evaluate(
    ({ dialog }, [name, checkboxChecked]) => {
      dialog.showMessageBox = (...args: unknown[]) => {
        const { buttons, detail } = args.at(-1) as { buttons: string[]; detail: string };
        (globalThis as { asked?: string }).asked = detail;
        return Promise.resolve({ response: buttons.indexOf(name), checkboxChecked });
      };
    },
    [button, remember] as const,
  );
}

/** The detail text of the last message box that `answer` has answered; empty if there was none. */
export const asked = (desktop: DesktopApp) => desktop.evaluate(() => (globalThis as { asked?: string }).asked ?? '');

/** Closes the window as its title bar button does. */
export const closeWindow = (desktop: DesktopApp) =>
  desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
