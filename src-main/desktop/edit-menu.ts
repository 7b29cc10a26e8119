import { Menu, type BrowserWindow, type ContextMenuParams, type MenuItemConstructorOptions } from 'electron';

/** Gives fields, editors and selected text the system's menu on a right click. Other things have a menu of the page. */
export function showEditMenus(window: BrowserWindow): void {
  window.webContents.on('context-menu', (_event, params) => {
    const entries = entriesFor(params);
    if (entries.length > 0) Menu.buildFromTemplate(entries).popup({ window, x: params.x, y: params.y });
  });
}

function entriesFor({ isEditable, selectionText, editFlags: can }: ContextMenuParams): MenuItemConstructorOptions[] {
  if (!isEditable) return selectionText === '' ? [] : [{ role: 'copy' }];
  return [
    { role: 'cut', enabled: can.canCut },
    { role: 'copy', enabled: can.canCopy },
    { role: 'paste', enabled: can.canPaste },
    { type: 'separator' },
    { role: 'selectAll', enabled: can.canSelectAll },
  ];
}
