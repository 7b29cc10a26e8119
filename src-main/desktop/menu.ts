import { BrowserWindow, Menu, type MenuItemConstructorOptions } from 'electron';
import type { WindowAction } from '#features/settings/contract/window.ts';
import { zoom } from './zoom.ts';

interface MenuOptions {
  act: (act: WindowAction) => void;
  /** Runs an action of the page, by its id. */
  actInPage: (id: string) => void;
  /** Closes the focused window. */
  close: () => void;
}

/** The keys that zoom. A menu entry has only one, so the others are on hidden entries. */
const ZOOMS = [
  ['Actual size', 'reset', ['0', 'num0']],
  ['Zoom in', 'in', ['Plus', '=', 'numadd']],
  ['Zoom out', 'out', ['-', 'numsub']],
] as const;

/**
 * Installs the application menu, with the platform's standard roles and keys. Only macOS shows the menu, but its
 * shortcuts work on every system.
 */
export function installMenu({ act, actInPage, close }: MenuOptions): void {
  const isMac = process.platform === 'darwin';
  /** An entry for an action of the page. The page handles the shortcut itself. */
  const ofPage = (label: string, id: string, key?: string): MenuItemConstructorOptions => ({
    label,
    ...(key === undefined ? {} : { accelerator: `CmdOrCtrl+${key}`, registerAccelerator: false }),
    click: () => actInPage(id),
  });
  const zooms = ZOOMS.flatMap(([label, how, keys]) =>
    keys.map((key, at): MenuItemConstructorOptions => ({
      label,
      accelerator: `CmdOrCtrl+${key}`,
      visible: at === 0,
      click: () => {
        const contents = BrowserWindow.getFocusedWindow()?.webContents;
        if (contents) zoom(contents, how);
      },
    })),
  );
  const template: MenuItemConstructorOptions[] = [
    ...(isMac ? [{ role: 'appMenu' as const }] : []),
    {
      role: 'fileMenu',
      submenu: [
        { label: 'New window', accelerator: 'CmdOrCtrl+N', click: () => act('new-window') },
        { type: 'separator' },
        { label: 'Open file …', accelerator: 'CmdOrCtrl+O', click: () => act('open-file') },
        { label: 'Open folder …', accelerator: 'CmdOrCtrl+Shift+D', click: () => act('open-folder') },
        ofPage('Open recent …', 'window.recent'),
        { type: 'separator' },
        { label: 'Close window', accelerator: 'CmdOrCtrl+W', click: close },
        ...(isMac ? [] : [{ role: 'quit' as const }]),
      ],
    },
    { role: 'editMenu' },
    {
      label: 'View',
      submenu: [
        ofPage('Back', 'window.back', isMac ? '[' : undefined),
        ofPage('Forward', 'window.forward', isMac ? ']' : undefined),
        { type: 'separator' },
        ofPage('Command palette', 'window.palette', 'K'),
        ofPage('Timeline', 'window.timeline', 'J'),
        ofPage('Inspector', 'window.inspector', 'I'),
        { type: 'separator' },
        // Uses Jetlab's own action, because Electron's `reload` role would not ask about unsaved work.
        { label: 'Reload', accelerator: 'CmdOrCtrl+R', click: () => act('reload') },
        { role: 'toggleDevTools' },
        { type: 'separator' },
        ...zooms,
        { role: 'togglefullscreen' },
      ],
    },
    // Outside macOS the submenu is replaced, because the standard one also closes a window with Ctrl W, bypassing
    // Jetlab.
    { role: 'windowMenu', ...(isMac ? {} : { submenu: [{ role: 'minimize' }] }) },
    {
      role: 'help',
      submenu: [
        { label: 'Manual', accelerator: 'F1', click: () => act('manual') },
        { label: 'What has changed', click: () => act('changelog') },
        ofPage('Keys', 'window.shortcuts'),
        { type: 'separator' },
        ofPage('Diagnostics', 'app.diagnostics'),
        { label: 'Open logs folder', click: () => act('open-logs') },
      ],
    },
  ];
  Menu.setApplicationMenu(Menu.buildFromTemplate(template));
}
