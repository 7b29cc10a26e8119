import { BrowserWindow, Menu, type MenuItemConstructorOptions } from 'electron';
import type { WindowAction } from '#features/settings/contract/window.ts';

interface MenuOptions {
  act: (act: WindowAction) => void;
  /** Closes the focused window. */
  close: () => void;
}

/**
 * Installs the application menu, with the platform's standard roles and keys. Only macOS shows the menu, but its
 * shortcuts work on every system. Jetlab's own entries send their shortcut to the page, which already handles it.
 */
export function installMenu({ act, close }: MenuOptions): void {
  const isMac = process.platform === 'darwin';
  const press = (label: string, keyCode: string, modifiers: ('control' | 'meta')[]): MenuItemConstructorOptions => ({
    label,
    // On macOS a key without modifiers gets no accelerator. macOS ignores `registerAccelerator: false`, so the menu
    // would take the key away from text fields.
    ...(modifiers.length === 0 && isMac
      ? {}
      : { accelerator: [...modifiers.map(() => 'CmdOrCtrl'), keyCode].join('+') }),
    registerAccelerator: false,
    click: () => {
      const contents = BrowserWindow.getFocusedWindow()?.webContents;
      contents?.sendInputEvent({ type: 'keyDown', keyCode, modifiers });
      contents?.sendInputEvent({ type: 'keyUp', keyCode, modifiers });
    },
  });
  const command = isMac ? ('meta' as const) : ('control' as const);
  const template: MenuItemConstructorOptions[] = [
    ...(isMac ? [{ role: 'appMenu' as const }] : []),
    {
      role: 'fileMenu',
      submenu: [
        { label: 'New window', accelerator: 'CmdOrCtrl+N', click: () => act('new-window') },
        { label: 'Open logs folder', click: () => act('open-logs') },
        { type: 'separator' },
        { label: 'Close window', accelerator: 'CmdOrCtrl+W', click: close },
        ...(isMac ? [] : [{ role: 'quit' as const }]),
      ],
    },
    { role: 'editMenu' },
    {
      label: 'View',
      submenu: [
        press('Command palette', 'K', [command]),
        press('Timeline', 'J', [command]),
        press('Inspector', 'I', [command]),
        press('Keys', '?', []),
        { type: 'separator' },
        // Uses Jetlab's own action, because Electron's `reload` role would not ask about unsaved work.
        { label: 'Reload', accelerator: 'CmdOrCtrl+R', click: () => act('reload') },
        { role: 'toggleDevTools' },
        { type: 'separator' },
        { role: 'resetZoom' },
        { role: 'zoomIn' },
        { role: 'zoomOut' },
        { role: 'togglefullscreen' },
      ],
    },
    // Outside macOS the submenu is replaced, because the standard one also closes a window with Ctrl W, bypassing
    // Jetlab.
    { role: 'windowMenu', ...(isMac ? {} : { submenu: [{ role: 'minimize' }] }) },
  ];
  Menu.setApplicationMenu(Menu.buildFromTemplate(template));
}
