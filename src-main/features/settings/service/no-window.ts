import { commandError } from '#basics/errors/command-errors.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve } from '#platform/rpc/serve.ts';
import { window } from '../contract/window.ts';

const refuse = (): never => {
  throw commandError('not-allowed', {
    reason: 'this page is in a browser, and only the desktop app has a window of its own',
    wayOut: 'Use the menu of your browser.',
  });
};

/**
 * Serves the `window.*` contract for pages in a browser, which have no native window: every command is refused. The
 * desktop app serves it in `desktop/window-part.ts`.
 */
export const noWindow = serve(window, {
  'window.value': () => new Cell(null),
  'window.act': refuse,
  'window.openAtLogin': refuse,
  'window.takeOpened': refuse,
  'window.reportPage': refuse,
  'window.openWorkspace': refuse,
  'window.saveAs': refuse,
  'window.write': refuse,
  'window.showInFolder': refuse,
  'window.setUnsaved': refuse,
  'window.confirmLoad': refuse,
});
